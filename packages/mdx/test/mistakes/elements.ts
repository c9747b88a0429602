import type { Mistake } from "./mistake.ts";

export const elements: readonly Mistake[] = [
  {
    name: "an element that does not exist",
    broken: "<Note>Mind this.</Note>",
    fixed: "<Sidenote>Mind this.</Sidenote>",
    message:
      "7:1 there is no element `Note` — Did you mean `Sidenote`? If this is text, write `\\<` for the angle bracket.",
  },
  {
    name: "an element with a typing mistake",
    broken: "<Takeaway>\n\n- One.\n\n</Takeaway>",
    fixed: "<Takeaways>\n\n- One.\n\n</Takeaways>",
    message:
      "7:1 there is no element `Takeaway` — Did you mean `Takeaways`? If this is text, write `\\<` for the angle bracket.",
  },
  {
    name: "a citation in lower case",
    broken: 'Shown <cite id="flp85" />.',
    fixed: 'Shown <Cite id="flp85" />.',
    message: "7:7 there is no element `cite` — Write `<Cite`, with a capital letter.",
  },
  {
    name: "takeaways in lower case",
    broken: "<takeaways>\n\n- One.\n\n</takeaways>",
    fixed: "<Takeaways>\n\n- One.\n\n</Takeaways>",
    message: "7:1 there is no element `takeaways` — Write `<Takeaways`, with a capital letter.",
  },
  {
    name: "an element that HTML does not have",
    broken: "<warning>Mind this.</warning>",
    fixed: "<Sidenote>Mind this.</Sidenote>",
    message:
      "7:1 there is no element `warning` — Did you mean `Sidenote`? If this is text, write `\\<` for the angle bracket.",
  },
  {
    name: "a set of names",
    broken: "The set {A, B} of nodes.",
    fixed: "The set \\{A, B} of nodes.",
    message:
      "7:9 MDX reads text in braces as code, and `A` is not defined — Write `\\{` for a brace in the text, or put the text in backticks.",
  },
  {
    name: "a set of numbers",
    broken: "The set {1, 2} of nodes.",
    fixed: "The set \\{1, 2} of nodes.",
    message:
      "7:9 MDX reads text in braces as code, and the page shows only `2` — Write `\\{` for a brace in the text, or put the text in backticks.",
  },
  {
    name: "an empty set",
    broken: "The set {} of nodes.",
    fixed: "The set \\{} of nodes.",
    message:
      "7:9 MDX reads text in braces as code, and the page shows nothing — Write `\\{` for a brace in the text, or put the text in backticks.",
  },
  {
    name: "a name in braces that exists everywhere",
    broken: "The type {Map} has it.",
    fixed: "The type \\{Map} has it.",
    message:
      "7:10 MDX reads text in braces as code, and the page shows nothing — Write `\\{` for a brace in the text, or put the text in backticks.",
  },
  {
    name: "an object in braces",
    broken: "It answers {new Map()}.",
    fixed: "It answers \\{new Map()}.",
    message:
      "7:12 MDX reads text in braces as code, and the page cannot show its value — Write `\\{` for a brace in the text, or put the text in backticks.",
  },
  {
    name: "a list of numbers in braces",
    broken: "The list {[1, 2]} is sorted.",
    fixed: "The list \\{[1, 2]} is sorted.",
    message:
      "7:10 MDX reads text in braces as code, and the page shows only `12` — Write `\\{` for a brace in the text, or put the text in backticks.",
  },
  {
    name: "a name of the author's machine",
    broken: "Set {process.env.PORT} first.",
    fixed: "Set \\{process.env.PORT} first.",
    message:
      "7:5 MDX reads text in braces as code, and `process` is not defined — Write `\\{` for a brace in the text, or put the text in backticks.",
  },
  {
    name: "a default export",
    broken: "export default function Lesson() {}\n\nText.",
    fixed: "Text.",
    message:
      "7:1 this would replace the text of the lesson — Remove `export default`: the text itself is what the page shows.",
  },
  {
    name: "a block of HTML inside a line",
    broken: "Text <div>in a box</div> here.",
    fixed: "Text\n\n<div>in a box</div>\n\nhere.",
    message: "7:6 `div` cannot be inside a line of text — Put a blank line before it and after it.",
  },
  {
    name: "an import",
    broken: 'import { chunk } from "lodash"',
    fixed: "Text.",
    message:
      "7:1 the text of a lesson can import only components from files of the course — Import a package in a cell or in a component. The path of a component begins with `./` or `../`.",
  },
  {
    name: "an unknown work",
    broken: 'Shown <Cite id="flp58" />.',
    fixed: 'Shown <Cite id="flp85" />.',
    message:
      "7:7 there is no work `flp58` — Did you mean `flp85`? The works are in bibliography.json, bibliography.bib or bibliography.csl.json.",
  },
  {
    name: "the id of a work in capitals",
    broken: 'Shown <Cite id="FLP85" />.',
    fixed: 'Shown <Cite id="flp85" />.',
    message:
      "7:7 there is no work `FLP85` — Did you mean `flp85`? The works are in bibliography.json, bibliography.bib or bibliography.csl.json.",
  },
  {
    name: "an unknown term",
    broken: 'A <Term id="quorums" />.',
    fixed: 'A <Term id="quorum" />.',
    message: "7:3 there is no term `quorums` — Did you mean `quorum`? The terms are in glossary.json.",
  },
  {
    name: "an unknown claim",
    broken: '<Claim id="wars.visible">After a while.</Claim>',
    fixed: "After a while.",
    message:
      "7:1 there is no claim `wars.visible` — If the claim is new, record it: `npx --no lightcone record --claims`.",
  },
  {
    name: "a citation without an id",
    broken: "Shown <Cite />.",
    fixed: 'Shown <Cite id="flp85" />.',
    message: '7:7 this Cite has no id — Write `<Cite id="..."`, with the id in double quotes.',
  },
  {
    name: "another name for the id",
    broken: 'Shown <Cite key="flp85" />.',
    fixed: 'Shown <Cite id="flp85" />.',
    message: '7:7 this Cite has no id — Write `<Cite id="..."`, with the id in double quotes.',
  },
  {
    name: "an attribute with a typing mistake",
    broken: 'As <Cite id="flp85" intext /> show.',
    fixed: 'As <Cite id="flp85" inText /> show.',
    message:
      "7:21 `Cite` has no attribute `intext` — Did you mean `inText`? Possible names are id, at and inText.",
  },
  {
    name: "a citation with a text",
    broken: 'Shown <Cite id="flp85">by three</Cite>.',
    fixed: 'Shown <Cite id="flp85" />.',
    message: "7:7 `Cite` cannot have any content — Close its tag with `/>`.",
  },
  {
    name: "a question without `ask`",
    broken: "<Question>\n\nBecause.\n\n</Question>",
    fixed: '<Question ask="Why?">\n\nBecause.\n\n</Question>',
    message: '7:1 `Question` has no `ask` — Write `ask="..."`, the question.',
  },
  {
    name: "a question with another name for `ask`",
    broken: '<Question title="Why?">\n\nBecause.\n\n</Question>',
    fixed: '<Question ask="Why?">\n\nBecause.\n\n</Question>',
    message: "7:11 `Question` has no attribute `title` — Its only attribute is `ask`.",
  },
  {
    name: "a misconception without the false belief",
    broken: "<Misconception>\n\nNo.\n\n</Misconception>",
    fixed: '<Misconception wrong="Yes.">\n\nNo.\n\n</Misconception>',
    message: '7:1 `Misconception` has no `wrong` — Write `wrong="..."`, the false belief.',
  },
  {
    name: "a figure without a caption",
    broken: "<Figure>\n\n| a |\n| - |\n| b |\n\n</Figure>",
    fixed: '<Figure caption="B">\n\n| a |\n| - |\n| b |\n\n</Figure>',
    message: '7:1 `Figure` has no `caption` — Write `caption="..."`, what the figure shows.',
  },
  {
    name: "takeaways without a list",
    broken: "<Takeaways></Takeaways>",
    fixed: "<Takeaways>\n\n- One.\n\n</Takeaways>",
    message: "7:1 `Takeaways` has no content — Write it between `<Takeaways>` and `</Takeaways>`.",
  },
  {
    name: "takeaways that close at once",
    broken: "<Takeaways />\n\n- One.",
    fixed: "<Takeaways>\n\n- One.\n\n</Takeaways>",
    message: "7:1 `Takeaways` has no content — Write it between `<Takeaways>` and `</Takeaways>`.",
  },
  {
    name: "a list on the line of its tag",
    broken: "<Takeaways>- One.</Takeaways>",
    fixed: "<Takeaways>\n\n- One.\n\n</Takeaways>",
    message:
      "7:12 a list cannot begin on the line of a tag — Put a blank line after `<Takeaways>` and before `</Takeaways>`.",
  },
  {
    name: "a box inside a line of text",
    broken: 'Text <Question ask="Why?">So.</Question> more.',
    fixed: 'Text\n\n<Question ask="Why?">So.</Question>\n\nmore.',
    message: "7:6 `Question` cannot be inside a line of text — Put a blank line before it and after it.",
  },
  {
    name: "a style as text",
    broken: '<span style="font-weight: bold">x</span>',
    fixed: '<span style={{ fontWeight: "bold" }}>x</span>',
    message: '7:7 MDX needs an object for `style`, not text — Write `style={{ fontWeight: "bold" }}`.',
  },
  {
    name: "a script",
    broken: '<button onclick="run()">Run</button>',
    fixed: "<button>Run</button>",
    message: "7:9 an element of a lesson cannot run code — Remove this attribute, and write a cell.",
  },
  {
    name: "a line break with content",
    broken: "One<br>two</br>",
    fixed: "One<br />two",
    message: "7:4 `br` cannot have any content — Write `<br />`.",
  },
  {
    name: "a picture that does not exist",
    broken: "![A ring](ring.png)",
    fixed: {
      "lessons/clocks/lesson.mdx":
        "---\ntitle: Clocks\nsummary: S\nobjectives: [one]\n---\n\n![A ring](ring.png)\n",
      "lessons/clocks/ring.png": new Uint8Array([137, 80, 78, 71]),
    },
    message:
      "7:1 there is no picture `ring.png` — Correct the path, which begins at the folder of this file.",
  },
  {
    name: "a picture without alternative text",
    broken: {
      "lessons/clocks/lesson.mdx":
        "---\ntitle: Clocks\nsummary: S\nobjectives: [one]\n---\n\n![](ring.png)\n",
      "lessons/clocks/ring.png": new Uint8Array([137, 80, 78, 71]),
    },
    fixed: "Text.",
    message:
      "7:1 this picture has no text for readers who cannot see it — Describe the picture in the brackets: `![A ring of four nodes](ring.png)`. In HTML, use `alt`.",
  },
  {
    name: "a picture in HTML",
    broken: '<img src="ring.png" alt="A ring" />',
    fixed: "Text.",
    message:
      "7:1 there is no picture `ring.png` — Correct the path, which begins at the folder of this file.",
  },
];
