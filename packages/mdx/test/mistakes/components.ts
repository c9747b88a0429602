import { returning, withDial } from "./component-texts.ts";
import type { Mistake } from "./mistake.ts";
import { ownDrawings } from "./own-drawings.ts";

const styled = (css: string) => ({
  ...withDial({ before: 'import "./dial.css";\n' }),
  "lessons/clocks/dial.css": css,
});

const quiz = (question: string) =>
  `<Quiz id="q">\n\n${question}\n\n- [x] One\n\n  Yes.\n\n- [ ] Two\n\n  No.\n\n</Quiz>`;

export const components: readonly Mistake[] = [
  ...ownDrawings,
  {
    name: "a misspelled file",
    broken: withDial({ line: 'import Dial from "./Dial.tsx"' }),
    fixed: withDial(),
    message: "7:1 there is no file `./Dial.tsx` — Did you mean `./dial.tsx`?",
  },
  {
    name: "a file in another folder",
    broken: withDial({ line: 'import Dial from "../dial.tsx"' }),
    fixed: withDial({ line: 'import Dial from "./dial"' }),
    message: "7:1 there is no file `../dial.tsx` — Did you mean `./dial.tsx`?",
  },
  {
    name: "a path without a dot",
    broken: withDial({ line: 'import Dial from "dial.tsx"' }),
    fixed: withDial(),
    message:
      "7:1 the text of a lesson can import only components from files of the course — Import a package in a cell or in a component. The path of a component begins with `./` or `../`.",
  },
  {
    name: "a misspelled component",
    broken: withDial({ text: "<Dail />" }),
    fixed: withDial(),
    message:
      "9:1 there is no element `Dail` — Did you mean `Dial`? If this is text, write `\\<` for the angle bracket.",
  },
  {
    name: "a name in lower case",
    broken: withDial({ line: 'import dial from "./dial.tsx"', text: "<dial />" }),
    fixed: withDial(),
    message:
      "7:1 a lesson can import only components, and `dial` is not the name of one — Begin the name with a capital letter. Import other values in a component or in a cell.",
  },
  {
    name: "the name of a standard element",
    broken: withDial({ line: 'import Figure from "./dial.tsx"', text: "<Figure />" }),
    fixed: withDial(),
    message:
      "7:1 lessons already have an element `Figure` — Import yours under another name, such as `MyFigure`.",
  },
  {
    name: "an import of all names",
    broken: withDial({ line: 'import * as All from "./dial.tsx"', text: "<All.Dial />" }),
    fixed: withDial(),
    message: '7:1 a lesson imports each component by its name — Write `import { Name } from "./dial.tsx"`.',
  },
  {
    name: "a part of a component",
    broken: withDial({ text: "<Dial.Hand />" }),
    fixed: withDial(),
    message:
      "9:1 the name of a component cannot contain a dot — Export this part under a name of its own, and import that.",
  },
  {
    name: "an imported picture",
    broken: withDial({ line: 'import ring from "./ring.png"', text: "Text." }),
    fixed: withDial(),
    message: "7:1 a lesson does not import its pictures — Write `![What the picture shows](./ring.png)`.",
  },
  {
    name: "no default export",
    broken: withDial({ code: "export const Dial = () => null;" }),
    fixed: withDial(),
    message:
      "7:1 `dial.tsx` has no default export — Write `export default` before the component, or import its name in braces.",
  },
  {
    name: "a default export in braces",
    broken: withDial({ line: 'import { Dial } from "./dial.tsx"' }),
    fixed: withDial(),
    message:
      "7:1 `dial.tsx` does not export `Dial` — Export it there. Import a default export without braces.",
  },
  {
    name: "an export that is not a component",
    broken: withDial({ code: "export default <b />;" }),
    fixed: withDial(),
    message: "7:1 `Dial` is not a component — Export a function that returns JSX. It cannot be `async`.",
  },
  {
    name: "a function as an attribute",
    broken: withDial({ text: "<Dial onTurn={() => 1} />" }),
    fixed: withDial({ text: '<Dial marks={[{ at: -1, "to": null }]} />' }),
    message:
      "9:7 the value of `onTurn` is computed — Write a number, a text, `true`, `false`, an object or a list of these in the braces: `onTurn={1}`.",
  },
  {
    name: "a component in braces",
    broken: withDial({ text: "{[1, 2].map((n) => <Dial key={n} />)}" }),
    fixed: withDial(),
    message:
      "9:1 code in a lesson's text cannot use the component `Dial` — Write `<Dial />` directly in the text, or move this code into a component.",
  },
  {
    name: "a component in a question",
    broken: withDial({ text: quiz("Which? <Dial />") }),
    fixed: withDial({ text: `<Dial />\n\n${quiz("Which?")}` }),
    message:
      "11:8 `Dial` cannot be inside a question — Write only Markdown, `<Cite>`, `<Term>` and `<Claim>` between the tags of a question.",
  },
  {
    name: "a syntax error",
    broken: withDial({ code: returning("<b>caf\u00e9</i>") }),
    fixed: withDial(),
    message:
      'lessons/clocks/dial.tsx:2:19 this cannot be read: Unexpected closing "i" tag does not match opening "b" tag — Write `b` here.',
  },
  {
    name: "a package that is not installed",
    broken: withDial({ before: 'import "@scope/absent/part";\n' }),
    fixed: withDial(),
    message:
      "lessons/clocks/dial.tsx:1:8 no installed package has the module `@scope/absent/part` — Run `npm install @scope/absent`. The path of a file of your own begins with `./` or `../`.",
  },
  {
    name: "a module of Node",
    broken: withDial({ before: 'import "node:fs";\n' }),
    fixed: withDial(),
    message:
      "lessons/clocks/dial.tsx:1:8 `node:fs` is a part of Node, and components run in the browser — Remove this import. To read data, import a JSON file.",
  },
  {
    name: "a module of Next",
    broken: withDial({ before: 'import "next/link";\n' }),
    fixed: withDial(),
    message:
      "lessons/clocks/dial.tsx:1:8 a component cannot import `next/link` — Export the component, and the page renders it. For links and pictures, write `<a>` and `<img>`.",
  },
  {
    name: "a missing style sheet",
    broken: withDial({ before: 'import "./look.css";\n' }),
    fixed: withDial(),
    message:
      "lessons/clocks/dial.tsx:1:8 there is no file `./look.css` — Create it, or correct the path, which begins in the folder of this file.",
  },
  {
    name: "a misspelled property in CSS",
    broken: styled("b { colr: red }"),
    fixed: styled("b { color: red }"),
    message:
      'lessons/clocks/dial.css:1:5 this cannot be read: "colr" is not a known CSS property — Write `color` here.',
  },
  {
    name: "a style sheet of another site",
    broken: styled('@import "https://example.org/a.css";'),
    fixed: styled(""),
    message:
      "lessons/clocks/dial.css:1:9 a page cannot load files from other sites — Copy the file into the course, or install its package.",
  },
  {
    name: "a hook without its import",
    broken: withDial({ code: returning("useState(1)[0]") }),
    fixed: withDial({ before: 'import { useState } from "react";\n', code: returning("useState(1)[0]") }),
    message:
      'lessons/clocks/dial.tsx:2:3 `Dial` in lessons/clocks/lesson.mdx:9 fails here: useState is not defined — Import it from `"react"`.',
  },
  {
    name: "the window during an import",
    broken: withDial({ before: "const width = window.innerWidth;\n" }),
    fixed: withDial(),
    message:
      "lessons/clocks/dial.tsx:1:15 an import in lessons/clocks/lesson.mdx:7 fails here: window is not defined — A component is first rendered without a browser. Move this code into `useEffect`, and load a package that needs a browser there, with `import()`.",
  },
  {
    name: "a missing attribute",
    broken: withDial({ code: returning("props.marks.length") }),
    fixed: withDial({ code: returning("props.marks.length"), text: "<Dial marks={[]} />" }),
    message:
      "lessons/clocks/dial.tsx:2:22 `Dial` in lessons/clocks/lesson.mdx:9 fails here: Cannot read properties of undefined (reading 'length') — Correct the component, or its attributes in the lesson.",
  },
  {
    name: "a random number",
    broken: withDial({ code: returning("Math.random()") }),
    fixed: withDial(),
    message:
      "9:1 `Dial` looks different each time that it is rendered — Read the clock and draw random numbers in `useEffect` or in the handler of an event.",
  },
  {
    name: "a block in a line of text",
    broken: withDial({ text: "Turn <Dial /> now." }),
    fixed: withDial({ text: "<Dial>Turn it.</Dial>" }),
    message:
      "9:6 `Dial` renders `<div>`, which cannot be inside a line of text — Put a blank line before it and after it, or render a `<span>`.",
  },
  {
    name: "paragraphs in a paragraph",
    broken: withDial({ code: returning("<p>{props.children}</p>"), text: "<Dial>\nText.\n</Dial>" }),
    fixed: withDial({ text: "<Dial>\nText.\n</Dial>" }),
    message:
      "9:1 `Dial` puts `<p>` inside `<p>`, which HTML does not allow — Write `<div>` for the outer element in the component.",
  },
  {
    name: "a frame of another site",
    broken: withDial({ code: returning('<iframe src="https://example.org/film" />') }),
    fixed: withDial(),
    message:
      "9:1 `Dial` needs https://example.org/film, but a page cannot load files from other sites — Copy a picture into the course and import it. For a film or another page, write a link.",
  },
];
