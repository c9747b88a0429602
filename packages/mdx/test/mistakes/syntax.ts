import type { Mistake } from "./mistake.ts";
import { exercise } from "./texts.ts";

export const syntax: readonly Mistake[] = [
  {
    name: "an HTML comment",
    broken: "<!-- TODO -->",
    fixed: "{/* TODO */}",
    message: "7:1 MDX has no HTML comments — Write `{/* TODO */}`.",
  },
  {
    name: "an HTML comment of several lines",
    broken: "Text.\n\n<!--\nold text\nand more\n-->",
    fixed: "Text.\n\n{/*\nold text\nand more\n*/}",
    message: "9:1 MDX has no HTML comments — Write `{/* ... */}`.",
  },
  {
    name: "a line break of HTML",
    broken: "One line<br>and another.",
    fixed: "One line<br />and another.",
    message: "7:9 the tag `<br>` is never closed — End it with a slash: `<br />`.",
  },
  {
    name: "a line break of HTML, closed like an end",
    broken: "One line</br>and another.",
    fixed: "One line<br />and another.",
    message: "7:9 `</br>` closes nothing — Write `<br />`.",
  },
  {
    name: "a rule of HTML",
    broken: "Text.\n\n<hr>\n\nMore.",
    fixed: "Text.\n\n<hr />\n\nMore.",
    message: "9:1 the tag `<hr>` is never closed — End it with a slash: `<hr />`.",
  },
  {
    name: "a comparison with a number",
    broken: "With <3 nodes, no quorum is left.",
    fixed: "With \\<3 nodes, no quorum is left.",
    message: "7:6 MDX reads `<3` as the beginning of a tag — Write `\\<3`, or put the text in backticks.",
  },
  {
    name: "a comparison with a name",
    broken: "For n <m it holds.",
    fixed: "For n \\<m it holds.",
    message: "7:7 MDX reads `<m` as the beginning of a tag — Write `\\<m`, or put the text in backticks.",
  },
  {
    name: "a comparison in parentheses",
    broken: "It holds (a<b).",
    fixed: "It holds (a\\<b).",
    message: "7:12 MDX reads `<b` as the beginning of a tag — Write `\\<b`, or put the text in backticks.",
  },
  {
    name: "an arrow to the left",
    broken: "Node a <- node b.",
    fixed: "Node a \\<- node b.",
    message: "7:8 MDX reads `<` as the beginning of a tag — Write `\\<`, or put the text in backticks.",
  },
  {
    name: "at most",
    broken: "For n <= 3 it holds.",
    fixed: "For n \\<= 3 it holds.",
    message: "7:7 MDX reads `<` as the beginning of a tag — Write `\\<`, or put the text in backticks.",
  },
  {
    name: "an address in angle brackets",
    broken: "See <https://example.org/a>.",
    fixed: "See [text](https://example.org/a).",
    message: "7:5 MDX has no addresses in angle brackets — Write `[text](https://example.org/a)`.",
  },
  {
    name: "a mail address in angle brackets",
    broken: "Write to <me@example.org>.",
    fixed: "Write to [text](mailto:me@example.org).",
    message: "7:10 MDX has no addresses in angle brackets — Write `[text](mailto:me@example.org)`.",
  },
  {
    name: "a type with a parameter",
    broken: "A Set<number> has them.",
    fixed: "A Set\\<number> has them.",
    message:
      "7:6 MDX reads `<number` as the beginning of a tag — Write `\\<number`, or put the text in backticks.",
  },
  {
    name: "a type with two parameters",
    broken: "A Map<string, number> has them.",
    fixed: "A Map\\<string, number> has them.",
    message:
      "7:6 MDX reads `<string` as the beginning of a tag — Write `\\<string`, or put the text in backticks.",
  },
  {
    name: "a placeholder in angle brackets",
    broken: "Type <your name> there.",
    fixed: "Type \\<your name> there.",
    message:
      "7:6 MDX reads `<your` as the beginning of a tag — Write `\\<your`, or put the text in backticks.",
  },
  {
    name: "takeaways that are never closed",
    broken: "<Takeaways>\n\n- One.\n",
    fixed: "<Takeaways>\n\n- One.\n\n</Takeaways>\n",
    message: "7:1 the tag `<Takeaways>` is never closed — Write `</Takeaways>` after its content.",
  },
  {
    name: "an exercise that is never closed",
    broken: exercise({}, '<Exercise id="vote" title="Vote">\n\nWrite it.\n'),
    fixed: exercise({}),
    message: "7:1 the tag `<Exercise>` is never closed — Write `</Exercise>` after its content.",
  },
  {
    name: "an end in lower case",
    broken: "<Takeaways>\n\n- One.\n\n</takeaways>",
    fixed: "<Takeaways>\n\n- One.\n\n</Takeaways>",
    message: "11:1 `</takeaways>` does not close `<Takeaways>` — Write `</Takeaways>`.",
  },
  {
    name: "the end of another element",
    broken: '<Question ask="Why?">\n\nSo.\n\n</Finding>',
    fixed: '<Question ask="Why?">\n\nSo.\n\n</Question>',
    message: "11:1 `</Finding>` does not close `<Question>` — Write `</Question>` in its place or before it.",
  },
  {
    name: "an end without a beginning",
    broken: "Text.\n\n</Takeaways>",
    fixed: "Text.",
    message: "9:1 `</Takeaways>` closes nothing — Remove it, or write the first tag.",
  },
  {
    name: "a second beginning in place of the end",
    broken: "<Takeaways>\n\n- One.\n\n<Takeaways>",
    fixed: "<Takeaways>\n\n- One.\n\n</Takeaways>",
    message: "11:1 the tag `<Takeaways>` is never closed — Write `</Takeaways>` after its content.",
  },
  {
    name: "a citation without a slash",
    broken: 'Shown <Cite id="flp85">.',
    fixed: 'Shown <Cite id="flp85" />.',
    message: "7:7 the tag `<Cite>` is never closed — End the tag with `/>`.",
  },
  {
    name: "a side note of two paragraphs in a line",
    broken: "A <Sidenote>note of\n\ntwo paragraphs</Sidenote> here.",
    fixed: "A <Sidenote>note of two paragraphs</Sidenote> here.",
    message:
      "7:3 `<Sidenote>` begins inside a paragraph and ends outside — Keep everything between the two tags in one paragraph, or put each tag on a line of its own, with blank lines around it.",
  },
  {
    name: "an element that ends outside of bold text",
    broken: '**The <Term id="quorum">quorum** of nodes</Term>.',
    fixed: '**The <Term id="quorum">quorum</Term>** of nodes.',
    message:
      "7:7 `<Term>` begins inside bold text and ends outside — Put both tags inside it, or both outside.",
  },
  {
    name: "an element of a list that ends after the list",
    broken: "- One\n  <Finding>\n  two\n\n</Finding>",
    fixed: "- One\n\n  <Finding>\n\n  two\n\n  </Finding>",
    message:
      "8:3 `<Finding>` begins inside an item of a list and ends outside — Keep everything between the two tags in one paragraph, or put each tag on a line of its own, with blank lines around it.",
  },
  {
    name: "a set of names and semicolons",
    broken: "The set {a; b} of nodes.",
    fixed: "The set \\{a; b} of nodes.",
    message:
      "7:9 MDX reads text in braces as code, and this is not code — Write `\\{` for a brace in the text, or put the text in backticks.",
  },
  {
    name: "a brace that is never closed",
    broken: "Code begins with { here.\n\nMore text.",
    fixed: "Code begins with \\{ here.\n\nMore text.",
    message:
      "7:18 MDX reads text after `{` as code, and this brace is never closed — Write `\\{` for a brace in the text, or put the text in backticks.",
  },
  {
    name: "a comment with two slashes",
    broken: "{// later}",
    fixed: "{/* later */}",
    message: "7:1 this comment does not end — Write `{/* ... */}`.",
  },
  {
    name: "an anchor for a heading",
    broken: "## Clocks {#clocks}",
    fixed: "## Clocks",
    message:
      "7:11 a heading cannot choose its anchor — Remove `{#clocks}`: the anchor consists of the words of the heading.",
  },
  {
    name: "typographic quotes in an element",
    broken: "Shown <Cite id=“flp85” />.",
    fixed: 'Shown <Cite id="flp85" />.',
    message: '7:16 the quotes around the value of `id` are typographic — Write straight quotes: `id="..."`.',
  },
  {
    name: "no quotes in an element",
    broken: "Shown <Cite id=flp85 />.",
    fixed: 'Shown <Cite id="flp85" />.',
    message: '7:16 the value of `id` has no quotes — Write `id="flp85"`.',
  },
  {
    name: "a number without braces",
    broken: '<Slider name="delta" label="Delay" min=1 max={9} value={5} />',
    fixed: '<Slider name="delta" label="Delay" min={1} max={9} value={5} />',
    message: "7:40 the value of `min` has no quotes — Write `min={1}`.",
  },
  {
    name: "a brace without its end in an element",
    broken: '<Slider name="delta" label="Delay" min={1 max={9} value={5} />',
    fixed: '<Slider name="delta" label="Delay" min={1} max={9} value={5} />',
    message:
      "7:40 the braces after `min=` contain no value that MDX can read — Write one number, text in quotes, `true`, `false` or a list, and close the brace: `min={1}`.",
  },
  {
    name: "a quote without its end in an element",
    broken: 'Shown <Cite id="flp85 />.',
    fixed: 'Shown <Cite id="flp85" />.',
    message: '7:16 the value of `id` has no closing quote — Write `"` at its end.',
  },
  {
    name: "quotes inside a value",
    broken: '<Question ask="Is "it" safe?">\n\nYes.\n\n</Question>',
    fixed: '<Question ask="Is “it” safe?">\n\nYes.\n\n</Question>',
    message:
      "7:22 the value of `ask` ends at the quote inside it — Write the quotes inside a value as “ and ”.",
  },
  {
    name: "a comma between attributes",
    broken: 'Shown <Cite id="flp85", inText />.',
    fixed: 'Shown <Cite id="flp85" inText />.',
    message:
      '7:23 `,` cannot be inside the tag `<Cite` — Write its attributes as `name="text"` or `name={1}`, with spaces between them.',
  },
  {
    name: "a colon after an attribute",
    broken: 'Shown <Cite id: "flp85" />.',
    fixed: 'Shown <Cite id="flp85" />.',
    message: '7:17 a colon follows the attribute `id` — Write `id="..."`.',
  },
  {
    name: "a tag without its bracket",
    broken: 'Shown <Cite id="flp85" /',
    fixed: 'Shown <Cite id="flp85" />',
    message: "7:7 the tag `<Cite` does not end — Write `>` or `/>` at its end.",
  },
  {
    name: "a sentence that begins with import",
    broken: "import many things first.",
    fixed: "First, import many things.",
    message:
      "7:1 MDX reads a line that begins with `import` as code — Begin the line with another word. To import a module, use a cell.",
  },
  {
    name: "a sentence that begins with export",
    broken: "export is the word for it.",
    fixed: "The word for it is export.",
    message:
      "7:1 MDX reads a line that begins with `export` as code — Begin the line with another word. To import a module, use a cell.",
  },
  {
    name: "a merge conflict",
    broken: "<<<<<<< HEAD\nOne.\n=======\nTwo.\n>>>>>>> other",
    fixed: "One.",
    message:
      "7:1 Git could not merge two versions of this passage — Keep one of them, and remove the lines `<<<<<<<`, `=======` and `>>>>>>>`.",
  },
  {
    name: "an unknown element that is never closed",
    broken: "<Takeaway>\n\n- One.\n",
    fixed: "<Takeaways>\n\n- One.\n\n</Takeaways>\n",
    message:
      "7:1 there is no element `Takeaway` — Did you mean `Takeaways`? If this is text, write `\\<` for the angle bracket.",
  },
];
