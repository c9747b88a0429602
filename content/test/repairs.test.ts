import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { expect, test } from "vitest";
import { content, lessonFiles } from "./lesson-files.ts";

const exerciseOfScene = (lesson: string, cell: string) =>
  new RegExp(`<Exercise id="([\\w-]+)"[^>]* scene="${cell}"`).exec(readFileSync(lesson, "utf8"))?.[1];

/** The second round in a recording, with the folder of its answers. */
function roundIn(path: string) {
  const text = readFileSync(join(content, path), "utf8");
  let round;
  if (text.includes('"repair"'))
    JSON.parse(text, (key, value) => {
      if (key === "goal") round ??= value?.repair;
      return value;
    });
  if (round === undefined) return [];
  const cell = basename(path, ".json");
  const exercise = round.exercise ?? exerciseOfScene(join(content, path, "../../lesson.mdx"), cell);
  const home = exercise ? `exercises/${exercise}` : `repairs/${cell}`;
  return { folder: join(path, "../..", home), hasProof: round.proof !== undefined };
}

test("every second round has hints and wrong repairs, and right ones unless a theorem forbids them", () => {
  const rounds = lessonFiles.filter((path) => /recorded[\\/][\w-]+\.json$/.test(path)).flatMap(roundIn);
  const missing = rounds.flatMap(({ folder, hasProof }) => {
    const files = existsSync(join(content, folder)) ? readdirSync(join(content, folder)) : [];
    return ["hints.md", "wrong-", ...(hasProof ? [] : ["solution.ts", "right-"])]
      .filter((start) => !files.some((file) => file.startsWith(start)))
      .map((start) => join(folder, start));
  });
  expect(rounds.length).toBeGreaterThan(0);
  expect(missing).toEqual([]);
});
