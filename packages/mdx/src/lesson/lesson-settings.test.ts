import { expect, test } from "vitest";
import { parseLesson } from "./parse-lesson.ts";

function warningsIn(text: string, file: string) {
  const reading = parseLesson(text, { file, slug: "a" });
  if (!reading.ok) throw new Error(JSON.stringify(reading.problems));
  return (reading.lesson.warnings ?? []).map(({ line, message }) => `${line} ${message.split(",")[0]}`);
}

const quiz = (attributes: string, options = "- [x] 1\n- [ ] 2") =>
  `<Quiz id="q" ${attributes}>\n\nHow many?\n\n${options}\n\n</Quiz>`;
const cell = (code: string, options = "") => `\`\`\`ts cell id=c ${options}\n${code}\n\`\`\``;
const toggle = '<Toggle name="retries" label="Retry" value={true} />\n\n';

test.each([
  ["min", quiz("min={1} max={2}"), quiz('kind="number" min={1} max={2}')],
  ["keepOrder", quiz('kind="order" keepOrder', "1. a\n2. b"), quiz("keepOrder")],
  ["context", quiz('context="C" review={false}'), quiz('context="C"')],
  ["retries", toggle + cell("1;"), toggle + cell("retries;")],
  ["retries", `${toggle}It retries.`, `${toggle}It is {inputs.retries}.`],
  ["retries", toggle + cell('"no retries"; // retries'), toggle + cell("`${retries}`;")],
  ["seed=7", cell('"random"; // from "chance"', "seed=7"), cell("Math.random();", "seed=7")],
  ["seed=7", cell("1;", "seed=7"), cell("Math.random();", "seed=7")],
])("%s gets one warning, unless it has an effect", (setting, ineffective, effective) => {
  const head = "---\ntitle: T\nsummary: S\n---\n\n";
  expect(warningsIn(head + ineffective, "a.mdx")).toEqual([`6 \`${setting}\` has no effect`]);
  expect(warningsIn(head + effective, "a.mdx")).toEqual([]);
});

test.each([
  ["needs", "clocks", ["[clocks]", "[]", "\nauthor: A"]],
  ["objectives", "\n- Raft: elections", ["\n- Raft"]],
  ["formerAnchors", "[old]", ["{}"]],
])("a note warns if it drops the value of %s", (key, dropped, others) => {
  const warnings = (value: string) => warningsIn(`---\n${key}: ${value}\n---\n\ndraft: text\n`, "a.md");
  expect(warnings(dropped)).toEqual([`2 \`${key}\` has no effect`]);
  expect(others.flatMap(warnings)).toEqual([]);
});

test("a note that may be a draft is refused, so that no site publishes it", () => {
  const read = (value: string) =>
    parseLesson(`---\ndraft: ${value}\n---\n\ndraft: text\n`, { file: "a.md", slug: "a" });
  expect(read("ture").problems).toMatchObject([{ line: 2, message: "`draft` is neither true nor false" }]);
  expect(["true", "false", ""].map((value) => read(value).ok)).toEqual([true, true, true]);
});
