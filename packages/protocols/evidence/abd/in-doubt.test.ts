import { checkLinearizability, register } from "@lightcone/checkers";
import { covered, deep } from "@lightcone/config/covered";
import { asynchronous, links, partition, simulate, systemModel, uniform } from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import { abdInDoubt, confirmed, type InDoubt, type Pending, readersAndWriters } from "../../src/abd/index.ts";

const seeds = deep(40, 400);

/** Messages are fast, until a partition holds them back. */
const model = systemModel({
  timing: asynchronous(),
  links: links({ latency: uniform({ betweenMs: [1, 20] }) }),
});

/** Three nodes with one client each. C is cut off for a while, at a different time for each seed. */
const runOf = (inDoubt: (pending: Pending) => InDoubt, seed: number) =>
  simulate(abdInDoubt(inDoubt), {
    nodes: 3,
    model,
    faults: [partition({ groups: [["A", "B"], ["C"]] }, { atMs: 40 + ((seed * 7) % 160), forMs: 300 })],
    workload: readersAndWriters({ writers: 3, readers: 3, operations: 4, thinkMs: [0, 40] }),
    seed,
    trace: false,
  });

const isWrong = ({ history }: ReturnType<typeof runOf>) =>
  checkLinearizability(register, confirmed(history)).kind === "illegal";

const all = Array.from({ length: seeds }, (_, i) => i + 1);
const honest = ({ f, phase }: Pending): InDoubt => (f === "write" && phase === "query" ? "refuse" : "label");

describe("ABD in doubt", () => {
  it("is linearizable in its confirmed answers, and labels the others", () => {
    const runs = all.map((seed) => runOf(honest, seed));
    expect(all.filter((_, i) => isWrong(runs[i]!))).toEqual([]);
    const results = runs.flatMap(({ history }) => history.map(({ result }) => result));
    expect(results.some((result) => JSON.stringify(result).includes("unconfirmed"))).toBe(true);
    covered({ seeds });
  });

  it("is not linearizable if it guesses, or if it refuses a write that may still happen", () => {
    const firstWrong = (inDoubt: (pending: Pending) => InDoubt) =>
      all.find((seed) => isWrong(runOf(inDoubt, seed)));
    const found = [firstWrong(() => "guess"), firstWrong(({ f }) => (f === "write" ? "refuse" : "label"))];
    expect(found).toEqual([expect.any(Number), expect.any(Number)]);
    covered({ seeds: Math.max(...found.map(Number)) });
  });

  it.each([
    ["Label", '"Label"'],
    [undefined, "nothing"],
    [["label"], "a value that is not a string"],
  ])("lists the possible actions if the rule returns %j", (action, given) => {
    expect(() => runOf(() => action as InDoubt, 1)).toThrow(
      `the rule returned ${given}. It must return "wait", "refuse", "guess" or "label".`,
    );
  });

  it("answers after the partition if it waits", () => {
    const ended = runOf(() => "wait", 1).history.filter(({ kind }) => kind !== "invoke");
    expect(ended).toHaveLength(24);
    expect(ended.every(({ kind }) => kind === "ok")).toBe(true);
  });
});
