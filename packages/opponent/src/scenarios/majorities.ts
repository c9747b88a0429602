/**
 * Generates scenarios for code that asks several replicas. Each request is heard by a bare majority, and the next one by
 * another. A mistake in Paxos needs three such requests and about six lost messages, which chance does not line up.
 */
import { createPlainScenario, joinWaves } from "./customers.ts";
import { Dice } from "./dice.ts";
import type { Knowledge } from "./knowledge.ts";
import { listUnusualPicks, PLAIN_PICKS } from "./picks.ts";
import type { Played, ScenarioGenerator } from "./play.ts";
import { nameLink, namePlace } from "./saboteur.ts";
import type { Blow, Picks, Strike } from "./scenario.ts";
import type { Scene } from "./stage.ts";

/** A majority of fewer replicas would be all of them. */
const FEWEST_REPLICAS = 3;

const MOST_CUSTOMERS = 5;

/** Later broadcasts of a request are retries, and reach everybody. */
const MOST_PHASES = 4;

type Cluster = {
  readonly senders: readonly string[];
  readonly replicas: readonly string[];
  /** The number of broadcasts that a request makes. */
  readonly phases: number;
  /** The time within which a request ends, even if it waits for a timeout in each phase. */
  readonly requestMs: number;
};

/** What happens to one broadcast: the replicas that do not hear it in time, and why. */
type Fate = { readonly deaf: readonly string[]; readonly blow: Blow };

export function* generateMajorities(scene: Scene, knowledge: Knowledge, seed: number): ScenarioGenerator {
  const { limits, mostCustomers, run } = scene;
  if (!(limits.lose ?? limits.delay) || mostCustomers < 2 || run.nodes.length <= FEWEST_REPLICAS) return;
  const dice = new Dice(seed, "majorities");
  const variants = [PLAIN_PICKS, ...listUnusualPicks(scene)];
  const count = Math.min(mostCustomers, MOST_CUSTOMERS);
  const longestMs = Math.min(scene.longestGapMs, knowledge.longSpanMs);
  const arriveInTurn = (gapMs: number, pick: (turn: number) => Picks) => ({
    ...createPlainScenario(scene),
    customers: joinWaves(
      Array.from({ length: count }, (_, turn) => [{ gapMs: turn && gapMs, picks: pick(turn) }]),
    ),
  });
  const scouted = yield arriveInTurn(Math.min(longestMs, 1_000), (turn) => variants[turn % variants.length]!);
  const cluster = findCluster(scene, scouted);
  if (cluster === undefined) return;
  const gapMs = Math.min(longestMs, cluster.requestMs);
  while (true) {
    const fates = drawFates(scene, cluster, dice, { count, gapMs });
    const strikes = fates.flatMap((phases, customer) =>
      phases.flatMap((fate, phase) => listStrikes(cluster, fate, customer, phase)),
    );
    yield { ...arriveInTurn(gapMs, () => dice.chooseFrom(variants)!), strikes, addressedBy: "place" };
  }
}

/** Replicas are services that get the same call from one sender. Undefined if there are too few. */
function findCluster({ latencyMs }: Scene, { saboteur }: Played): Cluster | undefined {
  const calls = saboteur.seen.filter(({ message }) => message.type === "Call");
  const [replicas = []] = [...Map.groupBy(calls, ({ from, request }) => `${from} ${request}`).values()]
    .map((equal) => [...new Set(equal.map(({ to }) => to))])
    .toSorted((a, b) => b.length - a.length);
  if (replicas.length < FEWEST_REPLICAS) return undefined;
  const asked = calls.filter(({ to }) => replicas.includes(to));
  const series = Map.groupBy(asked, ({ customer, link }) => `${customer} ${nameLink(link)}`);
  const phases = Math.min(MOST_PHASES, Math.max(...[...series.values()].map(({ length }) => length)));
  const timeoutMs = Math.max(0, ...saboteur.timers.map(({ setMs, dueMs }) => dueMs - setMs));
  const requestMs = Math.ceil(phases * (timeoutMs + 2 * latencyMs[1])) + 1;
  return { senders: [...new Set(asked.map(({ from }) => from))], replicas, phases, requestMs };
}

/** For each customer, the fate of each broadcast of her request. */
function drawFates(
  { limits }: Scene,
  { replicas, phases }: Cluster,
  dice: Dice,
  { count, gapMs }: { readonly count: number; readonly gapMs: number },
): Fate[][] {
  const holdUp = (gaps: number): Blow => ({
    kind: "delay",
    ms: Math.min(limits.delay!.upToMs, Math.ceil(gaps * gapMs)),
  });
  const miss: Blow = limits.lose ? { kind: "lose", ms: 0 } : holdUp(count);
  const drawMinority = (among: readonly string[]) => dice.shuffle(among).slice(0, replicas.length >> 1);
  const exclude = (some: readonly string[]) => replicas.filter((replica) => !some.includes(replica));
  let missed: readonly string[] = [];
  function drawLaterFate(): Fate {
    const roll = dice.fraction();
    if (roll < 0.45) return { deaf: missed, blow: miss };
    if (roll < 0.8) return { deaf: exclude(drawMinority(exclude(missed))), blow: miss };
    // Such a broadcast arrives during or after the next request.
    if (roll < 0.9 && limits.delay) return { deaf: replicas, blow: holdUp(dice.choose(0.7, 1.5)) };
    return { deaf: drawMinority(replicas), blow: miss };
  }
  return Array.from({ length: count }, () => {
    missed = drawMinority(exclude(missed));
    return [{ deaf: missed, blow: miss }, ...Array.from({ length: phases - 1 }, drawLaterFate)];
  });
}

const listStrikes = ({ senders }: Cluster, { deaf, blow }: Fate, customer: number, phase: number): Strike[] =>
  senders.flatMap((from) =>
    deaf.map((to) => ({
      ...blow,
      address: { call: "", place: namePlace(phase + 1, customer, { from, to }) },
    })),
  );
