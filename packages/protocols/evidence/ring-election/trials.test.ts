import { covered, deep } from "@lightcone/config/covered";
import {
  crash,
  crashRecovery,
  drop,
  lossy,
  partiallySynchronous,
  restart,
  ring,
  simulate,
  systemModel,
} from "@lightcone/simulation";
import { expect, it } from "vitest";
import { changRoberts } from "../../src/ring-election/chang-roberts.ts";
import { firstFailure } from "../trials/first-failure.ts";
import { trials } from "./trials.ts";

it("the greatest number wins in random trials", () => {
  const count = deep(50, 10_000);
  expect(firstFailure(trials, { count })).toBeNull();
  covered({ seeds: count });
});

it.each([
  { what: "the greatest number is lost", faults: [drop("A", "B", { nth: 1 })] },
  { what: "the next node is down", faults: [crash("B", { atMs: 0 }), restart("B", { atMs: 50 })] },
])("if $what, nodes elect a leader only if they send again", ({ faults }) => {
  const [once, again] = [null, 30].map((againMs) =>
    simulate(changRoberts({ numbers: [2, 1], againMs }), {
      nodes: 2,
      model: systemModel({
        timing: partiallySynchronous({ gstMs: 0, deltaMs: 10 }),
        failures: crashRecovery({ f: 1 }),
        links: lossy({ probability: 0 }),
        topology: ring,
      }),
      faults,
    }),
  );
  expect([once!.violations, once!.unreached]).toEqual([[], ["there is a leader"]]);
  expect([again!.violations, again!.unreached]).toEqual([[], []]);
});
