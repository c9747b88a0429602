/**
 * Tries the lists of faults for one plain request, or for services that act on their own, the shortest first. A broadcast
 * is all that one node sends at one moment, and a crash can lose any part of it.
 */
import { createPlainScenario, joinWaves } from "./customers.ts";
import type { Knowledge } from "./knowledge.ts";
import { PLAIN_PICKS } from "./picks.ts";
import type { Played, ScenarioGenerator } from "./play.ts";
import { isBetweenServices, mayStrike, nameLink, type Seen } from "./saboteur.ts";
import { type Blow, FAULT_KINDS, findLongestMs, type Scenario } from "./scenario.ts";
import type { Scene } from "./stage.ts";

/** Only this many messages with the same route are struck, because the others are usually polls or retries. */
const MOST_SIMILAR = 4;

/** A crash loses every subset of this many messages of a broadcast. It loses the rest only together with all of them. */
const WIDEST = 5;

/** A brief fault lasts as long as this many messages take. */
const BRIEF_HOPS = 4;

/**
 * The lists are too many to try them all, so each fault has a price, and the cheapest lists come first. The classic hard
 * run is a chain: a node dies after it has told one other, which dies after it has told one more.
 */
const PRICE = { fault: 1, otherReach: 1, onReceiver: 2, unrelated: 2 };

/** A scenario without its last fault, and the faults that can follow at one price. */
type Branch = { readonly parent: Scenario; readonly mostMs: number; readonly steps: Step[] };

type Step = {
  readonly seen: Seen;
  readonly blow: Omit<Blow, "ms">;
  readonly price: number;
  /** The nodes that know more than the others after this fault. */
  readonly witnesses: readonly string[];
};

export function* enumerateFaults(scene: Scene, knowledge: Knowledge): ScenarioGenerator {
  const byPrice: Branch[][] = [];
  function addBranches(played: Played, mostMs: number, paid: number, last?: Step): void {
    for (const [price, steps] of Map.groupBy(listSteps(scene, played, last), (step) => step.price))
      (byPrice[paid + price] ??= []).push({ parent: played.scenario, mostMs, steps });
  }
  for (const root of listRoots(scene, knowledge)) {
    const played = yield root;
    for (const mostMs of listLengths(scene, knowledge)) addBranches(played, mostMs, 0);
  }
  // The branches of one price take turns, so that a small budget reaches each of them.
  for (const [price, branches = []] of byPrice.entries())
    for (let branch = branches.shift(); branch; branch = branches.shift()) {
      const { parent, mostMs, steps } = branch;
      const step = steps.shift()!;
      if (steps.length > 0) branches.push(branch);
      const ms = Math.min(mostMs, findLongestMs(scene.limits, step.blow.kind));
      const strikes = [...parent.strikes, { ...step.blow, ms, address: step.seen.address }];
      const played = yield { ...parent, strikes };
      if (played.scenario.strikes.length === strikes.length) addBranches(played, mostMs, price, step);
    }
}

/** The request comes at once, or after a long rest, in which caches expire and idle code slows down. */
function listRoots(scene: Scene, { longSpanMs }: Knowledge): Scenario[] {
  const plain = createPlainScenario(scene);
  if (scene.mostCustomers === 0) return [plain];
  const gaps = [0, Math.min(scene.longestGapMs, longSpanMs)].slice(-scene.mostCustomers);
  return [plain, { ...plain, customers: joinWaves(gaps.map((gapMs) => [{ gapMs, picks: PLAIN_PICKS }])) }];
}

function listLengths({ limits, latencyMs }: Scene, { longSpanMs }: Knowledge): number[] {
  const lengths = FAULT_KINDS.map((kind) => (limits[kind] ? findLongestMs(limits, kind) : 0));
  const longMs = Math.min(Math.max(...lengths), limits.totalMs ?? Infinity, longSpanMs);
  const briefMs = Math.ceil(BRIEF_HOPS * latencyMs[1]) + 1;
  return briefMs < longMs ? [briefMs, longMs] : [longMs];
}

/** The faults that can follow the last one, or else the last request. */
function listSteps(scene: Scene, { saboteur, staged }: Played, last: Step | undefined): Step[] {
  const { seen } = saboteur;
  const sinceMs = staged.requests.at(-1)?.atMs ?? 0;
  const struck = seen.findIndex(({ address }) => address.call === last?.seen.address.call);
  const later = seen.slice(struck + 1).filter(({ atMs }) => atMs >= sinceMs);
  const similar = Map.groupBy(
    later,
    ({ link, message, request }) => `${message.type} ${nameLink(link)} ${request}`,
  );
  const firsts = new Set([...similar.values()].flatMap((messages) => messages.slice(0, MOST_SIMILAR)));
  const broadcasts = Map.groupBy(later, ({ from, atMs }) => `${from} ${atMs}`);
  const steps = [...broadcasts.values()].flatMap((broadcast) => [
    ...(firsts.has(broadcast[0]!) ? listSenderSteps(broadcast) : []),
    ...broadcast.filter((one) => firsts.has(one)).flatMap(listMessageSteps),
  ]);
  return steps
    .filter(
      (step) =>
        saboteur.mayFollow(step.blow, step.seen.atMs) && mayStrike(scene.limits, step.blow, step.seen.link),
    )
    .map((step) => {
      const isRelated = last?.witnesses.includes(step.blow.node ?? step.seen.from) ?? true;
      return isRelated ? step : { ...step, price: step.price + PRICE.unrelated };
    });
}

function listSenderSteps(broadcast: readonly Seen[]): Step[] {
  const seen = broadcast[0]!;
  const node = seen.from;
  const losable = [...broadcast.keys()].filter((place) => isBetweenServices(broadcast[place]!.link));
  const losses = listSubsets(losable.slice(0, WIDEST));
  if (losable.length > WIDEST) losses.push(losable);
  const crashes = losses.map((loses): Step => {
    const reached = broadcast.filter((_, place) => !loses.includes(place)).map(({ to }) => to);
    return {
      seen,
      blow: { kind: "crash", node, ...(loses.length > 0 && { loses }) },
      price: PRICE.fault + (broadcast.length === 1 || reached.length === 1 ? 0 : PRICE.otherReach),
      witnesses: [node, ...reached],
    };
  });
  return [...crashes, { seen, blow: { kind: "pause", node }, price: PRICE.fault, witnesses: [node] }];
}

function listMessageSteps(seen: Seen): Step[] {
  const witnesses = [seen.from, seen.to];
  return FAULT_KINDS.map((kind) =>
    kind === "lose" || kind === "delay"
      ? { seen, blow: { kind }, price: PRICE.fault, witnesses }
      : { seen, blow: { kind, node: seen.to }, price: PRICE.fault + PRICE.onReceiver, witnesses },
  );
}

const listSubsets = (places: readonly number[]): number[][] =>
  places.reduce<number[][]>((sets, place) => sets.flatMap((set) => [[...set, place], set]), [[]]);
