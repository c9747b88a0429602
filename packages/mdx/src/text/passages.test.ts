import { expect, test } from "vitest";
import { parseLesson } from "../lesson/parse-lesson.ts";
import { gap, type Passage, passagesOf } from "./passages.ts";

const nameOf = ({ id }: { readonly id: string }) => `the ${id}`;

/** The files of the exercise `vote`. */
const files = {
  "exercises/vote/start.ts": "1;",
  "exercises/vote/solution.ts": "2;",
  "exercises/vote/test.ts": "3;",
};

function read(lines: readonly string[], own: Readonly<Record<string, string>> = {}) {
  const text = ["---", "title: A", "summary: B", "objectives: [c]", "---", ...lines].join("\n");
  const reading = parseLesson(text, { file: "lesson.mdx", slug: "a", files: own });
  if (!reading.ok) throw new Error(JSON.stringify(reading.problems));
  return passagesOf(reading.lesson, nameOf);
}

const shown = (passages: readonly Passage[]) =>
  passages.map(({ section, part, text }) =>
    [section, part?.id, text.replaceAll(gap, "|")].filter((each) => each != null).join(": "),
  );

test("each passage has its section, and text as the page shows it", () => {
  expect(
    shown(
      read([
        "A *very* short",
        'text with `code` and "quotes".',
        "",
        "## A heading",
        "",
        "- one",
        "- two",
        "",
        "| a | b |",
        "| - | - |",
        "| c | d |",
      ]),
    ),
  ).toEqual([
    "A very short text with code and “quotes”.",
    "a-heading: one",
    "a-heading: two",
    "a-heading: a| · b",
    "a-heading: c| · d",
  ]);
});

test("formulas, citations and links to checks are marked, because the page shows something else", () => {
  expect(
    shown(
      read([
        'With $n > 3f$ <Cite id="lsp82" />, <Claim id="a.b">it is safe</Claim>, and $\\varepsilon$ is small.',
      ]),
    ),
  ).toEqual(["With |n > 3f| |the lsp82|, it is safe|, and |…| is small."]);
});

test("terms are listed, and a term without text has that of the glossary", () => {
  expect(read(['A <Term id="quorum" /> of **<Term id="node">nodes</Term>**.'])).toEqual([
    { section: null, part: null, text: "A the quorum of nodes.", terms: ["quorum", "node"], claims: [] },
  ]);
});

test("cells, tasks and boxes are passages of their own, and questions with options are left out", () => {
  expect(
    shown(
      read(
        [
          "Before<Sidenote>a note</Sidenote> it.",
          "",
          '<Misconception wrong="False.">',
          "",
          "True.",
          "",
          "</Misconception>",
          "",
          '<Exercise id="vote" title="Vote">',
          "",
          "Write it.",
          "",
          "</Exercise>",
          "",
          '<Quiz id="which">',
          "",
          "Which?",
          "",
          "- [x] This.",
          "- [ ] That.",
          "",
          "</Quiz>",
          "",
          "```ts cell id=sum",
          "const a = 1;",
          "a + 1;",
          "```",
        ],
        files,
      ),
    ),
  ).toEqual(["Before it.", "a note", "False.", "True.", "vote: Write it.", "sum: const a = 1;\na + 1;"]);
});

test.each([
  [
    "a.md",
    "<details><summary>Why?</summary>\n\n## So\n\n<details open><summary>So</summary>So</details></details>",
  ],
  ["a.mdx", '<Question ask="Why?">\n\nSo\n\n</Question>'],
])("the answer in %s is folded, but not its question", (file, text) => {
  const whole = `---\ntitle: A\nsummary: B\n---\n\n${text}\n\n<details open>Next</details>`;
  const passages = passagesOf(parseLesson(whole, { file, slug: "a" }).lesson, nameOf);
  expect(shown(passages.filter(({ isFolded }) => !isFolded))).toEqual(["Why?", "Next"]);
});

test("an outcome is folded, so that the search does not give it away", () => {
  const text = '```ts cell id=run\n1;\n```\n\n<Outcome of="run">\n\nIt is one.\n\n</Outcome>\n\nNext';
  const { lesson } = parseLesson(`---\ntitle: A\nsummary: B\n---\n\n${text}`, { file: "a.mdx", slug: "a" });
  expect(shown(passagesOf(lesson, nameOf).filter(({ isFolded }) => isFolded))).toEqual(["It is one."]);
});
