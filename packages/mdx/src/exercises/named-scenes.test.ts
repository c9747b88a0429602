import { createAnswerRequest, createNotebook } from "@lightcone/cells";
import { expect, test } from "vitest";
import { parseLesson } from "../lesson/parse-lesson.ts";
import { ancestorsOf, exerciseTest, piecesOf } from "../model/lesson-code.ts";
import { notebookOfLesson } from "../notebook/from-lesson.ts";
import { sceneTest } from "./scene-test.ts";

const cell = (id: string, code: string) => `\`\`\`ts cell id=${id}\n${code}\n\`\`\`\n`;
const start = "const vote = 1;\n";

function election({ isUsedLater = true } = {}) {
  const text = [
    "---\ntitle: Votes\nsummary: S\nobjectives: [one]\n---\n",
    cell("election", "const voters = 3;\nrun(vote, voters);"),
    '<Exercise id="vote" title="Vote" scene="election">\n\nWrite it.\n\n</Exercise>\n',
    cell("rules", "const quorum = 2;"),
    ...(isUsedLater ? [cell("later", "vote + 1;")] : []),
  ].join("\n");
  const files = { "exercises/vote/start.ts": start, "exercises/vote/solution.ts": "const vote = quorum;\n" };
  const reading = parseLesson(text, { file: "votes/lesson.mdx", slug: "votes", files });
  if (!reading.ok) throw new Error(JSON.stringify(reading.problems));
  return { lesson: reading.lesson, exercise: reading.lesson.exercises[0]! };
}

test("the test of a scene keeps its lines, and its form is frozen because receipts contain its hash", () => {
  expect(sceneTest('import {\n run } from "a";\nconst n = 1;\nrun(n); // drawn')?.split("\n")).toEqual([
    "const _scene = () => {        ",
    "                ",
    "const n = 1;",
    "return run(n); // drawn",
    "};",
    "import {",
    ' run } from "a";',
    'import { judgeScene as _judgeScene } from "lightcone/diagrams/opponent";',
    "_judgeScene(_scene());",
    "",
  ]);
});

test("the scene depends on what the starter needs, and does not wait for an accepted answer", () => {
  const { lesson, exercise } = election();
  expect(ancestorsOf(lesson)).toMatchObject({ election: ["vote"], later: ["rules", "vote"] });
  expect(exercise.usedBy).toEqual(["later"]);
});

test("an answer keeps the names of the scene and of its globals to itself", () => {
  const { lesson, exercise } = election();
  const answer = "const vote = 1, voters = 0, run = 0;";
  const { chain } = createAnswerRequest(piecesOf(lesson), exerciseTest(exercise), answer);
  expect(chain).toEqual([
    { id: "vote", source: answer, privateNames: ["voters", "run"], scene: "election", isNodeMemory: true },
    { id: "vote/test", source: exercise.test.text },
  ]);
  expect(createNotebook(chain).problems).toEqual([]);
});

test("in a notebook, the scene runs the starter", () => {
  const { lesson } = election({ isUsedLater: false });
  const { blocks } = notebookOfLesson(lesson, { works: new Map(), definitions: new Map() });
  expect(blocks).toContainEqual(expect.objectContaining({ id: "vote", source: start.trim() }));
});
