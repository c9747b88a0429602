import { covered, deep } from "@lightcone/config/covered";
import {
  crash,
  crashRecovery,
  crashStop,
  restart,
  simulate,
  synchronous,
  systemModel,
} from "@lightcone/simulation";
import { expect, it } from "vitest";
import { firstFailure } from "../trials/first-failure.ts";
import { restartTrials, trials } from "./trials.ts";
import { dolevStrong } from "../../src/dolev-strong/dolev-strong.ts";

it("Dolev and Strong's broadcast keeps its properties in random trials", () => {
  const count = deep(50, 10_000);
  expect(firstFailure(trials, { count })).toBeNull();
  covered({ seeds: count });
});

it("a node that restarts counts as faulty in random trials of the broadcast", () => {
  const count = deep(25, 1_000);
  expect(firstFailure(restartTrials, { count })).toBeNull();
  covered({ seeds: count });
});

it.each([
  ["crashes", crashStop({ f: 1 }), []],
  ["restarts", crashRecovery({ f: 1 }), [restart("A", { atMs: 60 })]],
])(
  "a transmitter that %s before it says anything is faulty: the others need not decide its value",
  (_, failures, more) => {
    const { violations } = simulate(dolevStrong({ f: 1, value: 7 }), {
      nodes: 3,
      model: systemModel({ timing: synchronous({ deltaMs: 50 }), failures }),
      faults: [crash("A", { inStep: 1, keeping: 0 }), ...more],
    });
    expect(violations).toEqual([]);
  },
);
