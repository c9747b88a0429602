import type { Mistake } from "./mistake.ts";
import { predict, quiz } from "./texts.ts";

const cell = "```ts cell id=run\n1;\n```";
const outcome = (attributes: string) => `<Outcome${attributes}>\n\nIt is one.\n\n</Outcome>`;

export const questions: readonly Mistake[] = [
  {
    name: "a quiz without options",
    broken: quiz(""),
    fixed: quiz("- [x] a\n- [ ] b"),
    message: "7:1 this Quiz has no options — List them: `- [x] right`, `- [ ] wrong`.",
  },
  {
    name: "a quiz without a question",
    broken: quiz("- [x] a\n- [ ] b", "", ""),
    fixed: quiz("- [x] a\n- [ ] b"),
    message: "7:1 this Quiz has no question — Write the question before the list.",
  },
  {
    name: "a quiz without ticks",
    broken: quiz("- a\n- b"),
    fixed: quiz("- [x] a\n- [ ] b"),
    message:
      "11:1 an option has no checkbox — Begin each option with `- [x]` if it is right, and with `- [ ]` if not.",
  },
  {
    name: "a quiz without a right answer",
    broken: quiz("- [ ] a\n- [ ] b"),
    fixed: quiz("- [x] a\n- [ ] b"),
    message: '11:1 no option is right — Tick one option, or write `kind="multiple"`.',
  },
  {
    name: "ticks without a space",
    broken: quiz("- [x] a\n- [] b"),
    fixed: quiz("- [x] a\n- [ ] b"),
    message:
      "12:1 an option has no checkbox — Begin each option with `- [x]` if it is right, and with `- [ ]` if not.",
  },
  {
    name: "two right answers",
    broken: quiz("- [x] a\n- [x] b"),
    fixed: quiz("- [x] a\n- [x] b", ' kind="multiple"'),
    message: '11:1 2 options are right — Tick one option, or write `kind="multiple"`.',
  },
  {
    name: "one option",
    broken: quiz("- [x] a"),
    fixed: quiz("- [x] a\n- [ ] b"),
    message: "11:1 there are fewer than two options — Write at least two.",
  },
  {
    name: "an order without numbers",
    broken: quiz("- a\n- b", ' kind="order"'),
    fixed: quiz("1. a\n2. b", ' kind="order"'),
    message: "11:1 the options are not numbered — Number them, `1. first`, in the right order.",
  },
  {
    name: "an unknown kind",
    broken: quiz("- [x] a\n- [ ] b", ' kind="choice"'),
    fixed: quiz("- [x] a\n- [ ] b"),
    message:
      '7:18 the kind of `Quiz` cannot be "choice" — Write one of `kind="single"`, `kind="multiple"`, `kind="order"`, `kind="number"`.',
  },
  {
    name: "a number without a range",
    broken: quiz("- [x] 3", ' kind="number"'),
    fixed: quiz("- [x] 3", ' kind="number" min={0} max={9}'),
    message:
      "7:1 a question for a number needs a range — Write `min={0} max={100}`, and a `step` if it is not 1.",
  },
  {
    name: "a number with its unit",
    broken: quiz("- [x] 3 ms", ' kind="number" min={0} max={9}'),
    fixed: quiz("- [x] 3", ' kind="number" min={0} max={9}'),
    message: "11:1 an option is not a number — Write only a number on the first line of each option.",
  },
  {
    name: "a side note inside an option",
    broken: quiz("- [x] a <Sidenote>or one</Sidenote>\n- [ ] b"),
    fixed: quiz("- [x] a (or one)\n- [ ] b"),
    message:
      "11:9 `Sidenote` cannot be inside a question — Write only Markdown, `<Cite>`, `<Term>` and `<Claim>` between the tags of a question.",
  },
  {
    name: "a quiz without an id",
    broken: quiz("- [x] a\n- [ ] b").replace(' id="which"', ""),
    fixed: quiz("- [x] a\n- [ ] b"),
    message:
      '7:1 this Quiz has no id — Write `id="..."` in lower-case words joined by hyphens. It is permanent, because saved work belongs to it.',
  },
  {
    name: "a prediction without a cell",
    broken: predict(),
    fixed: quiz("- [x] a\n- [ ] b"),
    message:
      '7:1 this Predict has no cell — Write `cell="..."`, the id of the cell whose output is predicted.',
  },
  {
    name: "a prediction of a cell that does not exist",
    broken: predict(' cell="rum"') + "\n\n```ts cell id=run\n1;\n```",
    fixed: predict(' cell="run"') + "\n\n```ts cell id=run\n1;\n```",
    message: "7:21 there is no cell `rum` — The only name is run.",
  },
  {
    name: "a prediction after its cell",
    broken: "```ts cell id=run\n1;\n```\n\n" + predict(' cell="run"'),
    fixed: predict(' cell="run"') + "\n\n```ts cell id=run\n1;\n```",
    message: "11:21 cell `run` comes before its prediction — Move the prediction before the cell.",
  },
  {
    name: "an outcome of a cell that does not exist",
    broken: `${cell}\n\n${outcome(' of="rum"')}`,
    fixed: `${cell}\n\n${outcome(' of="run"')}`,
    message: "11:10 there is no cell `rum` — The only name is run.",
  },
  {
    name: "an outcome before its cell",
    broken: `${outcome(' of="run"')}\n\n${cell}`,
    fixed: `${cell}\n\n${outcome(' of="run"')}`,
    message: "7:10 cell `run` comes after its outcome — Move the outcome below the cell.",
  },
  {
    name: "an outcome without its cell",
    broken: `${cell}\n\n${outcome("")}`,
    fixed: `${cell}\n\n${outcome(' of="run"')}`,
    message:
      '11:1 `Outcome` has no `of` — Write `of="..."`, the id of the cell with the prediction or the game.',
  },
];
