import { closedLoop, partiallySynchronous, simulate, systemModel } from "@lightcone/simulation";
import { expect, it } from "vitest";
import { raft, standardRules } from "../../src/raft/index.ts";

it("a replaced merge cannot change a log in place, even late in a run without a trace", () => {
  const changed: boolean[] = [];
  const merge: typeof standardRules.merge = (log, after, entries) => {
    const last = log.entries.at(-1);
    if (last)
      changed.push(Reflect.set(log.entries, 0, log.entries[0]) || Reflect.set(last, "term", last.term));
    return standardRules.merge(log, after, entries);
  };
  simulate(raft({}, { ...standardRules, merge }), {
    nodes: 3,
    seed: 1,
    trace: false,
    model: systemModel({ timing: partiallySynchronous({ gstMs: 0, deltaMs: 10 }) }),
    workload: closedLoop({
      clients: 1,
      operations: 80,
      retries: 9,
      mix: [{ operation: (value: number) => ({ f: "write", value }) }],
    }),
    until: { timeMs: 5_000 },
  });
  expect(changed.length).toBeGreaterThan(100);
  expect(changed).not.toContain(true);
});
