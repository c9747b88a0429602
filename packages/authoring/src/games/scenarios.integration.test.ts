import { expect, test } from "vitest";
import { courseIn } from "../../test/course-in.ts";
import { courseWith } from "../../test/course-with.ts";

const exercise = `<Exercise id="echo" title="Echo" scene="parrot">

Change \`echo\`, so that it returns its word.

</Exercise>`;

const lesson = (before: string, cases: string) => `---
title: The parrot
summary: It repeats a word.
objectives: [repeat]
---

${before}

\`\`\`ts cell id=parrot
import { type Routes, simulateServices } from "lightcone/services";

const parrot: Routes = { "POST /words": ({ body }) => echo(body) };
const says = (word: string) => ({ operation: "POST /words " + word, facts: { word } });
const talk = (word: string) => simulateServices({ parrot }, { requests: [{ client: "Ann", ...says(word) }] });

talk("hello").drawn({
  scenarios: { request: ({ any }) => says(any.of("hello", "bye")), limits: { customers: 1 } },
  checks: { "it repeats": { each: ({ result, facts }) => result === facts.word || "It says another word." } },
  cases: { ${cases} },
});
\`\`\`
`;

async function checkParrot(files: Record<string, string>) {
  const parts = [{ title: "Part", summary: "All.", lessons: [{ slug: "a", path: "a/lesson.mdx" }] }];
  const { folder } = courseWith({
    "course.json": JSON.stringify({ title: "Parrots", description: "Made for tests.", parts }),
    ...files,
  });
  await courseIn(folder, ["record"]);
  const { status, printed } = await courseIn(folder, ["check"]);
  return `${status} ${printed.join("\n")}`;
}

test("check names a case that scenarios replace, and not one that they cannot", async () => {
  const printed = await checkParrot({
    "a/lesson.mdx": lesson(exercise, 'Farewell: talk("bye"), Magic: talk("abracadabra")'),
    "a/exercises/echo/start.ts": 'const echo = (_word: string) => "hello";',
    "a/exercises/echo/solution.ts": "const echo = (word: string) => word;",
    "a/exercises/echo/wrong-short.ts":
      "/** It cuts words. */\nconst echo = (word: string) => word.slice(0, 5);",
  });
  expect(printed).toMatch(/^0 [^]*the case “Farewell” of `parrot` has become needless/);
  expect(printed).not.toContain("Magic");
});

test("scenarios that no exercise uses are an error", async () => {
  const cell = "```ts cell id=echo\nconst echo = (word: string) => word;\n```";
  expect(await checkParrot({ "a/lesson.mdx": lesson(cell, "") })).toMatch(/^1 [^]*its `scenarios` never run/);
});
