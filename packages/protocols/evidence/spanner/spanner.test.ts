import { checkLinearizability } from "@lightcone/checkers";
import { covered, deep } from "@lightcone/config/covered";
import {
  crashRecovery,
  type Fault,
  isolate,
  links,
  partiallySynchronous,
  type Run,
  simulate,
  skew,
  systemModel,
  trueTime,
} from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import {
  externalConsistency,
  type Rules,
  spanner,
  type State,
  transactions,
  trueTime as trueTimeIsRight,
} from "../../src/spanner/index.ts";
import { disjointLeases } from "../../src/spanner/properties.ts";
import { readme } from "../fixtures/readme.ts";
import { messageFlow } from "../message-flow.ts";
import { asSeen, database, exactReads, sawExactly, strictSerializability } from "./client-history.ts";
import { mutants } from "./mutants.ts";
import { mix, nodes, transfer } from "./runs.ts";

/** The properties that a run violated, of the servers and of the clients' history. */
function brokenBy(run: Run<State>): readonly string[] {
  const replicas = run.worldAt(run.metrics.events - 1).nodes.filter(({ id }) => nodes.includes(id));
  const verdict = checkLinearizability(database as never, asSeen(run.history) as never);
  return [
    ...run.violations.map(({ property }) => property),
    ...(verdict.kind === "ok" ? [] : [strictSerializability]),
    ...(sawExactly(run.history, replicas as never) ? [] : [exactReads]),
  ];
}

const answered = ({ history }: Run<State>) => history.filter(({ kind }) => kind === "ok").length;

/** A fast network with uncertain clocks: 7 ms, as just before a poll. */
const fast = (seed: number, { rules, faults = [] }: { rules?: Rules; faults?: readonly Fault[] } = {}) =>
  simulate(spanner({ heartbeatMs: 50 }, rules), {
    nodes,
    model: systemModel({
      timing: partiallySynchronous({ gstMs: 0, deltaMs: 1 }),
      clocks: trueTime({ baseMs: 7 }),
      failures: crashRecovery({ f: 1 }),
      links: links({ loss: 0 }),
    }),
    workload: transactions({ clients: 3, operations: 10, mix }),
    faults,
    seed,
    until: { timeMs: 2_500 },
  });

const seedsUpTo = (count: number) => Array.from({ length: count }, (_, i) => i + 1);

describe("transactions (§4.2)", () => {
  it("commit in two phases and wait until their timestamp has passed", () => {
    const run = transfer();
    expect(run.violations).toEqual([]);
    expect(answered(run)).toBe(1);
    const note = ({ store }: State) => {
      const [atMs] = Object.values(store.outcomes);
      return atMs ? `has applied the commit at ${atMs}` : null;
    };
    expect(readme(import.meta.url)).toContain(messageFlow(run, note));
  });

  it("are externally consistent, and reads without locks see exactly the earlier commits", () => {
    const count = deep(3, 30);
    for (const seed of seedsUpTo(count)) expect(brokenBy(fast(seed)), `seed ${seed}`).toEqual([]);
    covered({ seeds: count });
  });

  it("do not commit if they were wounded while waiting for locks, even when the locks are released", () => {
    expect(brokenBy(fast(20))).toEqual([]);
  });
});

describe("leader leases (§4.1.1)", () => {
  const cutOff = [isolate("a1", { atMs: 100, forMs: 2_000 })];

  it("prevent a new leader until the lease of the one that is cut off has expired", () => {
    const run = fast(1, { faults: cutOff });
    expect(brokenBy(run)).toEqual([]);
    const [, a2, a3] = run.worldAt(run.metrics.events - 1).nodes;
    expect([a2!.state?.lease.held, a3!.state?.lease.held]).toEqual([null, null]);
  });

  it("overlap if a replica votes for another candidate before its vote has expired", () => {
    const { rules, killedBy } = mutants["a replica votes for another candidate before its vote is over"]!;
    expect(killedBy).toBe(disjointLeases);
    expect(brokenBy(fast(1, { rules, faults: cutOff }))).toContain(disjointLeases);
  });
});

describe("Spanner's assumption and rules", () => {
  it.each([-50, 50])("a clock that is off by %i ms breaks external consistency", (byMs) => {
    const faults = [skew("a1", { atMs: 50, byMs, outsideModel: true })];
    const count = deep(2, 6);
    const broken = seedsUpTo(count).flatMap((seed) => brokenBy(fast(seed, { faults })));
    expect(broken).toContain(trueTimeIsRight);
    expect(broken).toContain(externalConsistency);
    covered({ seeds: count });
  });

  it.each(Object.entries(mutants).filter(([, { killedBy }]) => killedBy !== disjointLeases))(
    "a property is violated when %s",
    (_, { rules, killedBy }) => {
      const seed = seedsUpTo(20).find((seed) => brokenBy(fast(seed, { rules })).includes(killedBy));
      expect(seed).toBeDefined();
      covered({ seeds: seed! });
    },
  );
});
