/** Turns a scenario into the protocol and the options of a run. */
import {
  asynchronous,
  constant,
  empirical,
  links,
  Mistake,
  type Run,
  type ScriptLine,
  type SimulateOptions,
} from "@lightcone/simulation";
import {
  type AnyProtocol,
  checkedOptions,
  type GeneratedRequest,
  isRecord,
  type Scenarios,
  surroundingsOf,
  withSurroundings,
} from "@lightcone/simulation/parts";
import { createAny } from "./picks.ts";
import type { Customer, Picks, Scenario } from "./scenario.ts";

/** A run of `simulateServices` whose picture has scenarios. */
export type Scene = Scenarios & {
  readonly run: Run;
  /** 0 if the scenarios have no `request`. */
  readonly mostCustomers: number;
  readonly patienceMs: number;
  readonly latencyMs: readonly [least: number, most: number];
  readonly longestGapMs: number;
};

export type Staged = {
  readonly protocol: AnyProtocol;
  readonly options: SimulateOptions;
  /** One for each customer. */
  readonly requests: readonly ScriptLine[];
  readonly states: Readonly<Record<string, object>>;
};

const USUAL_GAP_MS = 7_200_000;
const DAY_MS = 86_400_000;

/** Longer than any run, in effect. */
const ENDLESS_PATIENCE_MS = 1_000 * DAY_MS;

/** A larger wave is one client in the picture. */
export const MOST_INDIVIDUALS = 3;

const NAMES = "Ann Bea Cleo Dora Eva Fay Gia Hana Ida Jo Kim Lea Mia Nora Olga Pia Rosa Sara Tina Uma".split(
  " ",
);

export function readScene(run: Run): Scene | undefined {
  const scenarios = run.protocol.picture?.scenarios;
  if (scenarios === undefined) return undefined;
  const { latency } = run.options.model.links;
  const usualMs = latency?.kind === "constant" ? latency.ms : 0;
  const { latencyMs = [usualMs, usualMs], longestGapMs = USUAL_GAP_MS, customers = 0 } = scenarios.limits;
  const patienceMs = surroundingsOf(run.protocol).patienceMs!;
  return { ...scenarios, run, mostCustomers: customers, patienceMs, latencyMs, longestGapMs };
}

export function stageScenario(scene: Scene, scenario: Scenario): Staged {
  const { protocol, options } = scene.run;
  const { customers, latencyMs, latencySeed, choiceSeed, midnight, clockOffsetsMs } = scenario;
  const requests = listRequests(scene, customers);
  const states = drawStates(scene, scenario.picks);
  const surroundings = surroundingsOf(protocol);
  const midnightMs = requests[customers.findIndex(({ number }) => number === midnight)]?.atMs;
  const clockMs = midnightMs === undefined ? 0 : DAY_MS - (midnightMs + Math.ceil(latencyMs) + 1);
  // No code can answer in time while a fault holds everything up, so customers then wait for longer.
  const hasHoldups = [...scenario.strikes, ...scenario.storms].some(({ kind }) => kind !== "lose");
  const latency =
    latencySeed === null ? constant({ ms: latencyMs }) : mixLatencies(scene.latencyMs[0], latencyMs);
  return {
    protocol: withSurroundings(protocol, {
      ...surroundings,
      states,
      clockOffsetsMs,
      epochMs: surroundings.epochMs + clockMs,
    }),
    options: {
      nodes: options.nodes,
      model: {
        ...options.model,
        timing: asynchronous({ fairMs: 3 * DAY_MS }),
        links: links({ ...options.model.links, latency }),
      },
      requests,
      patienceMs: hasHoldups ? ENDLESS_PATIENCE_MS : scene.patienceMs,
      seed: latencySeed ?? 1,
      choiceSeed,
      until: { events: Number.MAX_SAFE_INTEGER },
    },
    requests,
    states,
  };
}

/** Most messages are quick, so that they overtake the slow ones. */
function mixLatencies(leastMs: number, mostMs: number) {
  const middleMs = Math.round((leastMs + mostMs) / 2);
  return empirical({ samplesMs: [leastMs, leastMs, leastMs, leastMs, middleMs, mostMs] });
}

export function listRequests(scene: Scene, customers: readonly Customer[]): ScriptLine[] {
  const earlier: (Required<GeneratedRequest> & { readonly atMs: number })[] = [];
  let atMs = 0;
  for (const { id, gapMs, picks } of customers) {
    atMs += Math.min(gapMs, scene.longestGapMs);
    earlier.push({
      ...readRequest(scene.request!({ id, atMs, any: createAny(picks), earlier }), scene),
      atMs,
    });
  }
  return nameCustomers(customers, scene.run).map((name, place) => ({ ...name, ...earlier[place]! }));
}

function readRequest(given: GeneratedRequest, { run }: Scene): Required<GeneratedRequest> {
  if (!isRecord(given as unknown) || given.operation === undefined)
    throw new Mistake('scenarios.request must return an object such as { operation: "POST /orders lamp" }.');
  checkedOptions("The result of scenarios.request", given, ["operation", "at", "facts", "atMs"]); // an earlier request has a time
  const { operation, at = run.nodes[0]!, facts = {} } = given;
  return { operation, at, facts };
}

export function drawStates({ state, run }: Scene, picks: Picks): Staged["states"] {
  const { tables = [] } = surroundingsOf(run.protocol);
  const states = state?.({ any: createAny(picks) }) ?? {};
  for (const [name, fields] of Object.entries(states))
    if (!tables.includes(name) || !isRecord(fields))
      throw new Mistake(
        `scenarios.state returns "${name}", but must return fields by the names of services that are tables of routes, as in { ${tables.at(-1) ?? "bank"}: { count: 5 } }.`,
      );
  return states;
}

function nameCustomers(customers: readonly Customer[], { nodes, options }: Run) {
  // With one client, a crowd would share the bandwidth of one link.
  const mayMerge = !options.model.links.bandwidth;
  const free = NAMES.filter((name) => !nodes.includes(name));
  const waves = Map.groupBy(customers, ({ wave }) => wave).values();
  return [...waves].flatMap((members): Pick<ScriptLine, "client" | "customer">[] => {
    if (members.length <= MOST_INDIVIDUALS) return members.map(() => ({ client: free.shift()! }));
    const name = free.shift()!;
    return members.map((_, turn) => ({
      client: mayMerge ? `${name} 1–${members.length}` : `${name} ${turn + 1}`,
      customer: `${name} ${turn + 1}`,
    }));
  });
}
