/** Some of our exercises give a value to a setting that an answer leaves out. */
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { textsOf } from "@lightcone/mdx";
import { expect, onTestFinished, test } from "vitest";
import { openCourseAt } from "../../src/course/load.ts";
import { readJudged } from "../../src/recordings/exercise-recording.ts";
import { course as folder } from "../../src/course/folders.ts";
import { courseIn } from "../course-in.ts";
import { receiptFor } from "../receipt-for.ts";
import { valueOf } from "./history.ts";

const root = dirname(folder);

async function graded(slug, id, answer) {
  const handedIn = await mkdtemp(join(tmpdir(), "missing-settings-"));
  onTestFinished(() => rm(handedIn, { recursive: true }));
  const receipt = await receiptFor(root, slug, answer, "0".repeat(16), id);
  await writeFile(join(handedIn, "ada.json"), JSON.stringify(receipt));
  return (await courseIn(root, ["grade", handedIn])).printed.join("\n");
}

test("grade names the settings that an answer to the-page leaves out", async () => {
  const answer = `const required = ["user"];
    const program = { order: "parallel" as const, deadlineMs: 190, timeoutMs: 90 };`;
  expect(await graded("profile-call", "the-page", answer)).toContain(
    "of 100 succeed. Your program leaves out settings, so the test used { tries: 1, hedgeMs: null }.",
  );
});

test.for([
  [
    "diagnosing-the-shop",
    "harden",
    "settings = { tries: 20, remembersMs: 5000 }",
    /ms\. .* used \{ timeoutMs: 1000, validMs: 1000, looksUpAgain: true \}/,
  ],
  [
    "diagnosing-the-shop",
    "harden",
    "settings = { tries: 20, timeoutMs: 100 }",
    /pays twice for one order\. .* used \{ remembersMs: 0, /,
  ],
  ["profile-call", "breaker", "breaker = { failures: 5 }", /good days\. .* used window: Infinity/],
  ["paxos", "endless-duel", "duel = { pauseMs: 100 }", /is chosen\. .* no headStartMs, so the test used 15/],
])("so it does in %s/%s for %s", { tags: "deep" }, async ([slug, id, answer, words]) =>
  expect(await graded(slug, id, `const ${answer};`)).toMatch(words),
);

test.each([
  ["diagnosing-the-shop", "harden", "2531-c28b35f6"],
  ["profile-call", "the-page", "3637-41ba53ac"],
  ["profile-call", "breaker", "1268-67d57f3c"],
  ["paxos", "endless-duel", "1402-dfb5eddc"],
])("%s/%s stays solved for readers who passed the test of 1.2.0", async (slug, id, hash) => {
  const course = openCourseAt(folder);
  const entry = textsOf(valueOf(await course.course())).find((text) => text.slug === slug);
  const recorded = await readJudged(course, valueOf(await course.lesson(entry)));
  expect(recorded.find((exercise) => exercise.id === id).test.wordings).toContain(hash);
});
