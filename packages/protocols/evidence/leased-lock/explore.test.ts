import { explore, type ExploreOptions } from "@lightcone/checkers";
import { covered, deep } from "@lightcone/config/covered";
import { asynchronous, crashRecovery, perfectClocks, systemModel } from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import { fencing, leasedLock, type State } from "../../src/leased-lock/index.ts";
import { newTokens } from "../../src/leased-lock/leased-lock.ts";
import { counterexampleOf } from "../fixtures/counterexample.ts";
import { mutants } from "./mutants.ts";

/** Nothing has a bound: leases end at any time, clocks stand still, and one node at a time crashes and restarts. */
const anything: ExploreOptions<State> = {
  nodes: ["lock", "store", "c1", "c2"],
  model: systemModel({
    timing: asynchronous(),
    clocks: perfectClocks,
    failures: crashRecovery({ f: 1 }),
  }),
  bounds: { clockReadingsMs: [0], crashes: 1 },
};

/** Without mutual exclusion, which is impossible under these assumptions. */
const safe = (service: ReturnType<typeof leasedLock>): ReturnType<typeof leasedLock> => ({
  ...service,
  always: { [fencing]: service.always![fencing]! },
});

const once = { turns: 1, writes: 1 };

describe("the leased lock, explored", () => {
  it("is fenced and gives no token twice, whatever leases, clocks and nodes do", () => {
    const bounds = { ...anything.bounds, ...deep({ timeouts: 6 }, {}) }; // of all nodes together
    const { verdict, unreached, distinct, depth } = explore(safe(leasedLock(once)), { ...anything, bounds });
    expect({ verdict, unreached }).toEqual({ verdict: { kind: "ok" }, unreached: [] });
    expect({ distinct, depth }).toEqual(
      deep({ distinct: 20_263, depth: 24 }, { distinct: 74_636, depth: 34 }),
    );
    covered({ states: distinct });
  });

  it.each([
    ["the storage does not look at tokens", fencing, 15],
    ["the lock is granted before its token is on disk", newTokens, 9],
  ] as const)("catches the mutant: %s", (name, property, steps) => {
    const found = counterexampleOf(explore(safe(mutants(once)[name]!.protocol), anything));
    expect(found.property).toBe(property);
    expect(found.steps).toBe(steps);
    expect(found.story).toMatchSnapshot();
  });
});
