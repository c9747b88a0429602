import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as judging from "@lightcone/checkers/judge";
import { afterEach, expect, test, vi } from "vitest";

const exercise = "../lessons/05-practice/02-diagnosing-the-shop/exercises/blame";

const judge = vi.spyOn(judging, "judge").mockImplementation(() => {});
await import(`${exercise}/test.ts`);
const [checkOfA] = Object.values(judge.mock.calls[0]![0]);
judge.mockRestore();

afterEach(() => vi.unstubAllGlobals());

test.each([
  ["The network is secure", true],
  [
    "Latency is zero",
    judging.fails("“Latency is zero” does not explain this complaint.", { reason: "latency is zero" }),
  ],
  ["latency", "“latency” is not the full name of a fallacy. Did you mean “latency is zero”?"],
  ["network", "“network” is not the full name of a fallacy. Copy one from the headings above."],
  [undefined, "Give A the name of a fallacy, in quotes."],
])("the answer %j to the first complaint gets its verdict", (answer, verdict) => {
  vi.stubGlobal("blame", { A: answer });
  expect(checkOfA!()).toEqual(verdict);
});

test("answers that passed when only lower case was accepted stay passed", () => {
  const path = join(import.meta.dirname, exercise, "../../recorded/exercises/blame.json");
  const recorded = JSON.parse(readFileSync(path, "utf8")) as { test: { wordings: string[] } };
  expect(recorded.test.wordings).toEqual(expect.arrayContaining(["451-23e2e467", "458-7ddb29fe"]));
});
