import { expect, test } from "vitest";
import { parseLesson } from "../lesson/parse-lesson.ts";
import {
  findCourseImports,
  listPublishedParts,
  selectPublishedVerdicts,
  usesHiddenSolution,
} from "./published.ts";

function read(text: string, files: Record<string, string>) {
  const inFolders = Object.entries(files).map(([path, code]) => [`exercises/${path}`, code]);
  const source = { file: "a.mdx", slug: "a", files: Object.fromEntries(inFolders) };
  const reading = parseLesson(`---\ntitle: A\nsummary: B.\n---\n\n${text}\n`, source);
  if (!reading.ok) throw new Error(JSON.stringify(reading.problems));
  return reading.lesson;
}

const cell = (id: string, code: string) => `\`\`\`ts cell id=${id}\n${code}\n\`\`\`\n\n`;
const exercise = (id: string, more: string) =>
  `<Exercise id="${id}" title="T" ${more}>\n\nDo it.\n\n</Exercise>\n\n`;
const importing = (name: string) => `import { ${name} } from "course/${name}";\n`;

test.each([
  ["graded", ["allowed", "cell", "hint", "inline", "listing", "start", "test"]],
  ["", ["allowed", "cell", "hint", "inline", "listing", "solution", "start", "test"]],
])("with %j, readers get the modules %j", (graded, names) => {
  const lesson = read(
    exercise("x", `${graded} imports={["course/allowed: one, two"]}`) +
      cell("c", `${importing("cell")}// ${importing("line")}/*\n${importing("block")}*/\n"course/text";`) +
      `Write \`${importing("inline").trim()}\`, not \`course/named\`.\n\n~~~ts\n${importing("listing")}~~~\n\n` +
      `<div data-slide="notes">\n\n~~~ts\n${importing("notes")}~~~\n\n</div>`,
    {
      "x/start.ts": importing("start"),
      "x/solution.ts": importing("solution"),
      "x/test.ts": importing("test"),
      "x/right-other.ts": importing("right"),
      "x/wrong-other.ts": `/** No. */\n${importing("wrong")}`,
      "x/hints.md": `\`${importing("hint").trim()}\`\n\n<!--\n${importing("comment")}-->`,
    },
  );
  const found = new Set(findCourseImports(listPublishedParts(lesson)));
  expect([...found].sort()).toEqual(names.map((name) => `course/${name}`));
});

test("a scene depends on the hidden solution that only its starter uses, but not on its own", () => {
  const lesson = read(
    exercise("key", "graded") +
      exercise("lock", 'scene="door"') +
      exercise("bell", 'graded scene="ring"') +
      cell("door", "lock();") +
      cell("ring", "bell();") +
      cell("first", "const copy = key;") +
      cell("second", "copy;"),
    {
      "key/start.ts": "const key = 0;",
      "key/solution.ts": "const key = 7;",
      "key/test.ts": "key;",
      "lock/start.ts": "const lock = () => key;",
      "lock/solution.ts": "const lock = () => 1;",
      "bell/start.ts": "const bell = () => 0;",
      "bell/solution.ts": "const bell = () => 1;",
    },
  );
  const withheld = lesson.cells.filter(({ id }) => usesHiddenSolution(lesson, id));
  expect(withheld.map(({ id }) => id)).toEqual(["door", "first", "second"]);
});

test.each([
  { attribute: "graded", test: "[quote, key];", kept: ["plain", "constant", "named"] },
  { attribute: "graded", test: "[quote, copy];", kept: ["plain", "constant", "named"] },
  { attribute: "graded", test: "quote;", wrong: "key", kept: ["plain", "constant", "named"] },
  { attribute: "graded", test: "quote;", kept: "all" },
  { attribute: "", test: "[quote, key];", kept: "all" },
])(
  "beside the exercise $attribute, the test $test publishes the reasons $kept",
  ({ attribute, test, wrong = "2", kept }) => {
    const lesson = read(
      exercise("key", attribute) + cell("c", "const copy = key;") + exercise("quote", "graded"),
      {
        "key/start.ts": 'const key = "?";',
        "key/solution.ts": 'const key = "raft";',
        "key/test.ts": "key;",
        "quote/start.ts": "const quote = 0;",
        "quote/solution.ts": "const quote = 1;",
        "quote/wrong-a.ts": `/** No. */\nconst quote = ${wrong};`,
        "quote/test.ts": `const choices = ["paxos", "raft"];\n({ quoted: { reason: "bare" } });\n${test}`,
      },
    );
    const recorded = {
      rules: { checks: ["it is raft"] },
      probes: [{ data: "raft" }],
      patterns: { computed: "the hash of raft" },
      wrong: {
        plain: '["check 1"]',
        constant: '["check 2","bare"]',
        named: '["quoted"]',
        computed: '["check 1","raft"]',
        computedName: '["raft"]',
      },
    };
    const published = selectPublishedVerdicts(lesson, lesson.exercises[1]!, recorded);
    expect(Object.keys(published.wrong)).toEqual(kept === "all" ? Object.keys(recorded.wrong) : kept);
    for (const field of ["rules", "probes", "patterns"])
      expect(published[field]).toBe(kept === "all" ? recorded[field] : undefined);
  },
);
