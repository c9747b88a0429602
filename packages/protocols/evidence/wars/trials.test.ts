import { covered, deep } from "@lightcone/config/covered";
import {
  asynchronous,
  constant,
  crash,
  crashRecovery,
  delay,
  duplicate,
  type Fault,
  links,
  restart,
  simulate,
  systemModel,
} from "@lightcone/simulation";
import { expect, it } from "vitest";
import { partialQuorums } from "../../src/wars/index.ts";
import { consistency, noFaults } from "../../src/wars/partial-quorums.ts";
import { firstFailure } from "../trials/first-failure.ts";
import { trials } from "./trials.ts";

it("overlapping quorums are consistent in random trials", () => {
  const count = deep(50, 10_000);
  expect(firstFailure(trials, { count })).toBeNull();
  covered({ seeds: count });
});

/** The write reaches C late, so the read must find it at A or B. */
it.each<{ what: string; faults: readonly Fault[] }>([
  {
    what: "the response of C arrives twice",
    faults: [
      duplicate("C", "coordinator", { nth: 1, againAfterMs: 1 }),
      delay("B", "coordinator", { nth: 2, forMs: 50 }),
    ],
  },
  {
    what: "B restarts after it has acknowledged the write",
    faults: [crash("B", { atMs: 11 }), restart("B", { atMs: 12 })],
  },
])("a read with R = W = 2 of 3 finds the write though $what", ({ faults }) => {
  const [tolerant, simple] = [true, false].map((isFaultTolerant) =>
    simulate(partialQuorums({ r: 2, w: 2, afterMs: 5, isFaultTolerant }), {
      nodes: ["coordinator", "A", "B", "C"],
      model: systemModel({
        timing: asynchronous(),
        failures: crashRecovery({ f: 1 }),
        links: links({ latency: constant({ ms: 5 }), duplication: 0 }),
      }),
      faults: [
        delay("coordinator", "C", { nth: 1, forMs: 100 }),
        delay("A", "coordinator", { nth: 2, forMs: 50 }),
        ...faults,
      ],
    }),
  );
  expect(tolerant!.violations).toEqual([]);
  expect(simple!.violations.map(({ property }) => property)).toEqual([noFaults, consistency]);
});
