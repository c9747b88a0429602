import { toPattern, toTestId } from "@lightcone/cells/exercises";
import { expect, onTestFinished, test } from "vitest";
import { openLesson } from "../test/open-lesson.ts";
import { failure } from "./runner.ts";

const probes = [{ data: "a play" }];
const exercise = {
  id: "pay",
  title: "Pay",
  seed: 1,
  budget: 100,
  position: { line: 1, column: 1 },
  usedBy: [],
  start: "const pay = 0;",
  solution: "const pay = 1;",
  test: "pay;",
  hintsHtml: [],
  wrong: [],
  probes,
};

function judged(signature: string) {
  const passes = signature === "";
  const data = { passes, signature, findings: [{ id: "paid", passes }] };
  const outputs = [{ kind: "shown", shown: { type: "judgment", data } }];
  return { cell: toTestId("pay"), outputs, error: null, events: 0 };
}

/** Checks an answer in a sandbox that gives these results. */
async function check(...results) {
  const { session, sandbox, rest, state, close } = openLesson({
    slug: "a",
    cells: [],
    exercises: [exercise],
  });
  onTestFinished(close);
  const asked = [];
  sandbox.run = async ({ opponent }) => results[asked.push(opponent?.probes) - 1];
  session.edit("pay", "const pay = 2;");
  session.check("pay");
  await rest();
  return { asked, ...state().cells[toTestId("pay")].run };
}

const verdict = judged('[["paid"]]');

test("the probes get a run of their own after a failure, and none after a pass", async () => {
  expect(await check(verdict, judged('[["probe 1"]]'))).toMatchObject({
    asked: [undefined, probes],
    result: verdict,
    pattern: toPattern('[["paid"]]', probes, '[["probe 1"]]'),
  });
  expect((await check(judged(""))).asked).toEqual([undefined]);
});

test("the verdict stays if that run fails", async () => {
  const run = await check(verdict, failure(toTestId("pay"), { kind: "timeout", message: "It hangs." }));
  expect(run.result).toEqual(verdict);
  expect(run.pattern).toBeUndefined();
});
