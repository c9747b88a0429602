/** The simulated etcd must show clients what the real one did. The README explains the exceptions. */
import { casRegister, checkLinearizability } from "@lightcone/histories";
import { deep } from "@lightcone/config/covered";
import { describe, expect, it } from "vitest";
import { roles } from "../etcd/experiment.ts";
import { committed, readRecordings } from "../recording.ts";
import { isEtcdNotes, realTrial, simulatedTrial, tableOf } from "./compare.ts";
import { type Exchange, exchangesOf, measure, missedBy, phases } from "./measures.ts";
import type { Trial } from "./simulated.ts";

const recordings = readRecordings(committed("etcd"), isEtcdNotes);
const quick = [
  "isolate-leader-serializable",
  "isolate-follower-linearizable-no-pre-vote",
  "pause-leader-linearizable",
];
const compared = recordings.filter(({ name }) => deep(quick.includes(name), true));

/** The facts that do not depend on the exact timing of a run. */
function factsOf(trial: Trial) {
  const measures = measure(trial);
  const where = (figure: string) =>
    [...measures].flatMap(([name, value]) =>
      name.endsWith(figure) && value !== null ? [name.split(":")[0]!] : [],
    );
  return {
    elections: where("a new election"),
    served: where("ms until a write succeeds").sort(),
    errorsBefore: exchangesOf(trial).filter(({ phase, kind }) => phase === phases[0] && kind !== "ok").length,
    missedOwnWrites: where("reads that miss a write of this member"),
    oftenStale: roles.filter((role) => (measures.get(`during, ${role}: stale reads`) ?? 0) > 3),
  };
}

describe.each(compared)("$name", (recording) => {
  it("real and simulated clients see the same", () => {
    const real = realTrial(recording);
    const simulated = simulatedTrial(recording, 1);
    expect(factsOf(simulated)).toEqual(factsOf(real));
    expect(factsOf(real).served.length).toBeGreaterThanOrEqual(5);

    // One election begins within 2 s, and a client may then wait 1 s for a lost request and pause for 0.7 s.
    for (const trial of [real, simulated])
      for (const [name, ms] of measure(trial))
        if (name.includes("ms until")) expect(ms ?? 0, name).toBeLessThan(3_700);

    if (recording.notes.experiment.reads === "linearizable")
      expect(checkLinearizability(casRegister, simulated.history).kind).toBe("ok");
  });
});

it("the table marks what only one side saw", () => {
  const trialOf = (name: string) => realTrial(recordings.find((recording) => recording.name === name)!);
  const table = tableOf("title", trialOf("bridge-serializable"), [trialOf("bridge-linearizable")]);
  expect(table).toMatch(/^during, follower 1: stale reads +10 +0 +differs$/m);
  expect(table).toMatch(/^during, follower 1: ms until a write succeeds +never +never$/m);
  expect(table).toMatch(/^linearizable +no +yes$/m);
});

it("a read is stale only if a newer write was acknowledged before the read began", () => {
  const at = (fromMs: number, toMs: number) =>
    ({ kind: "ok", role: "leader", phase: "before", fromMs, toMs }) as const;
  const write = (value: number, fromMs: number): Exchange => ({
    ...at(fromMs, fromMs + 10),
    call: { f: "write", key: "x", value },
    result: null,
  });
  const read = (result: number | null, fromMs: number): Exchange => ({
    ...at(fromMs, fromMs + 1),
    call: { f: "read", key: "x" },
    result,
  });
  const first = write(1, 0);
  const overlapping = write(2, 5);
  const later = write(3, 20);
  const all = [first, overlapping, later];
  expect(missedBy(read(1, 25), all)).toEqual([]);
  expect(missedBy(read(1, 31), all)).toEqual([later]);
  expect(missedBy(read(null, 11), all)).toEqual([first]);
});
