import { returning, withDial } from "./component-texts.ts";
import type { Mistake } from "./mistake.ts";

const rule = "export const Rule = ({ children }) => <strong>Rule: {children}</strong>;";
const using = (definition: string, text = "<Rule>Vote once.</Rule>") => `${definition}\n\n${text}`;

const slider = '<Slider name="size" label="Size" min={1} max={9} value={3} />';
const cell = "```ts cell id=vote-count\n1;\n```";
const quiz = (question: string) =>
  `<Quiz id="q">\n\n${question}\n\n- [x] One\n\n  Yes.\n\n- [ ] Two\n\n  No.\n\n</Quiz>`;
const reading = (text: string, code = returning("<b>{props.n}</b>")) =>
  withDial({ text: `${text}\n\n${slider}\n\n${cell}`, code });

/** Mistakes in components that the lesson defines, and in reading inputs and cells. */
export const ownDrawings: readonly Mistake[] = [
  {
    name: "a misspelled component of the lesson",
    broken: using(rule, "<Rule>Vote.</Rule>\n\n<Rul>Count.</Rul>"),
    fixed: using(rule),
    message:
      "11:1 there is no element `Rul` — Did you mean `Rule`? If this is text, write `\\<` for the angle bracket.",
  },
  {
    name: "a hook without its import in the lesson",
    broken: using("export function Rule() {\n  return useState(1)[0];\n}"),
    fixed: using('import { useState } from "react";\nexport function Rule() {\n  return useState(1)[0];\n}'),
    message:
      '8:3 `Rule` in lessons/clocks/lesson.mdx:11 fails here: useState is not defined — Import it from `"react"`.',
  },
  {
    name: "a standard element in a definition",
    broken: using("export const Rule = () => <Sidenote>Once.</Sidenote>;"),
    fixed: using(rule, "<Rule>Vote<Sidenote>Once.</Sidenote></Rule>"),
    message:
      "7:1 the code of a component cannot use the element `Sidenote` — Write `<Sidenote>` in the text, between the tags of your component, and render `children` there.",
  },
  {
    name: "a definition that is not a component",
    broken: using("export const Rule = <b>Rule</b>;"),
    fixed: using(rule),
    message: "7:1 `Rule` is not a component — Export a function that returns JSX. It cannot be `async`.",
  },
  {
    name: "an input inside a definition",
    broken: using("export const Rule = () => inputs.size;", `<Rule />\n\n${slider}`),
    fixed: using("export const Rule = ({ size }) => size;", `<Rule size={inputs.size} />\n\n${slider}`),
    message:
      "7:34 `Rule` in lessons/clocks/lesson.mdx:9 fails here: inputs is not defined — Give it to the component as an attribute, as in `size={inputs.size}`.",
  },
  {
    name: "an unknown input",
    broken: reading("<Dial n={inputs.sise} />"),
    fixed: reading("<Dial n={inputs.size} />"),
    message: "9:7 there is no input `sise` — Did you mean `size`? The lesson has the inputs size.",
  },
  {
    name: "an unknown cell in a sentence",
    broken: reading("It is {cells.votecount}."),
    fixed: reading('It is {cells["vote-count"]}.'),
    message:
      "9:7 there is no cell `votecount` — Did you mean `vote-count`? The lesson has the cells vote-count.",
  },
  {
    name: "the id of a cell with a hyphen",
    broken: reading("<Dial n={cells.vote-count} />"),
    fixed: reading('<Dial n={cells["vote-count"]} />'),
    message:
      '9:7 the text cannot compute with `cells` — Write only `cells.ID` in the braces, or `cells["my-id"]` for an id with a hyphen. Compute in a cell or in a component.',
  },
  {
    name: "an input for an element of HTML",
    broken: reading("<meter value={inputs.size} />"),
    fixed: reading("<Dial n={inputs.size} />"),
    message:
      "9:1 MDX reads text in braces as code, and `inputs` is not defined — Only a sentence and an attribute of your own component can read it, as in `{inputs.size}`.",
  },
  {
    name: "a component that fails with the value of an input",
    broken: reading("<Dial n={inputs.size} />", returning("props.n.map(String)")),
    fixed: reading("<Dial n={inputs.size} />", returning("props.n.toFixed()")),
    message:
      "lessons/clocks/dial.tsx:2:18 `Dial` in lessons/clocks/lesson.mdx:9 fails here: props.n.map is not a function — Correct the component, or its attributes in the lesson.",
  },
  {
    name: "a value in a question",
    broken: reading(quiz("Is it {inputs.size}?")),
    fixed: reading(`It is {inputs.size}.\n\n${quiz("Is it?")}`),
    message: "11:7 a question cannot show data or a component in braces — Move this before the question.",
  },
  {
    name: "a value in a heading",
    broken: reading("## With {inputs.size} nodes"),
    fixed: reading("## Nodes\n\nThere are {inputs.size}."),
    message:
      "9:9 a heading cannot show the value of an input or a cell — Move this into a sentence below it.",
  },
  {
    name: "a cell inside its drawing",
    broken: withDial({ text: `<Dial n={cells["vote-count"]}>\n\n${cell}\n\n</Dial>` }),
    fixed: withDial({ text: `${cell}\n\n<Dial n={cells["vote-count"]} />` }),
    message:
      "9:1 `Dial` reads a cell, so it cannot contain a cell, a question or an exercise — Move them out of its tags.",
  },
];
