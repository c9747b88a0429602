import { defineProtocol, drop, effects, pause, simulate, steady } from "@lightcone/simulation";
import { describe, expect, test } from "vitest";
import { overFaultsWith } from "./over-faults.ts";
import { overInputsWith } from "./over-inputs.ts";

const withNumbers = (...numbers: number[]) => ({
  meter: { spend() {}, describeAnswer: () => ({ numbers }) },
});

describe("overInputs", () => {
  const tryNumbers = (isFine, ...numbers: number[]) =>
    overInputsWith(withNumbers(...numbers))(isFine, (pick) => ({
      args: [pick.integer(0, 1e9)],
      expected: true,
    })).says;

  test.each([86_399_999, 86_400_000, 86_400_001])(
    "finds the one wrong input %i by a number of the code",
    (wrong) => {
      const isFine = (value: number) => value !== wrong;
      expect(tryNumbers(isFine)).toBe("For 200 generated inputs.");
      expect(tryNumbers(isFine, 2, 60, 86_400_000)).toBe(`isFine(${wrong}) returns false instead of true.`);
    },
  );

  test("stays within the bounds, and keeps the ordinary inputs", () => {
    function listInputs(...numbers: number[]) {
      const seen: number[][] = [];
      overInputsWith(withNumbers(...numbers))(
        (list: number[]) => seen.push(list) > 0,
        (pick) => ({ args: [pick.list(1, 8, () => pick.integer(5, 100))], expected: true }),
      );
      return seen;
    }
    const aimed = listInputs(4, 8, 100, 5_000);
    expect(aimed).toHaveLength(300);
    expect(aimed.slice(0, 200)).toEqual(listInputs());
    expect(aimed.every((list) => list.length <= 8 && list.every((n) => n >= 5 && n <= 100))).toBe(true);
  });
});

describe("overFaults", () => {
  const { send } = effects();
  const chatter = defineProtocol({
    name: "chatter",
    init: ({ self }) => [
      0,
      ...Array.from({ length: self === "A" ? 80 : 0 }, () => send("B", { type: "Hi" })),
    ],
    onMessage: { Hi: (heard) => [heard + 1] },
  });
  const model = steady({ latencyMs: 10, loss: 0 });
  const tryFaults = (numbers: number[], range) =>
    overFaultsWith(withNumbers(...numbers))({
      kinds: {
        loss: ({ nth }) => drop("A", "B", { nth }),
        pause: ({ atMs, forMs }) => pause("B", { atMs, forMs }),
      },
      withinMs: 9,
      longestMs: 1_000_000,
      run: ({ faults, seed }) => simulate(chatter, { nodes: 2, model, faults, seed }),
      ...range,
    }).says;

  test("ends a fault near a number of the code", () => {
    const check = (_, { strikes }) => strikes.every(({ forMs }) => Math.abs(forMs - 30_000) > 2) || "Near.";
    expect(tryFaults([], { check })).toBe("In all 20 executions.");
    expect(tryFaults([30_000], { check })).toContain("Near.");
  });

  test("repeats a fault once more than a number of the code, but not beyond the longest series", () => {
    const check = (_, { strikes }) => strikes.length !== 26 || "One more.";
    expect(tryFaults([25], { check })).toBe("In all 24 executions.");
    expect(tryFaults([25], { check, longestSeries: 30 })).toContain("One more.");
  });

  test("shrinks the other choices of a run", () => {
    const check = (_, { pick }) => {
      const payments = pick.integer(1, 500);
      return payments <= 21 || `It fails with ${payments} payments.`;
    };
    expect(tryFaults([], { check })).toBe("It fails with 22 payments.");
  });
});
