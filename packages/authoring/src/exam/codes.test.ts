import { markdownHtml } from "@lightcone/mdx/markdown-html";
import { expect, test } from "vitest";
import { codeOf, randomSeed } from "./codes.ts";

const code = (sheet: string) => codeOf([{ sheet, key: "" }], randomSeed());

test("the code of a question never changes", () => {
  expect(code(markdownHtml("Is $2f+1$ *enough*?"))).toMatchInlineSnapshot(`"f4682"`);
});

// These codes were computed with KaTeX 0.16.47.
test.each([
  ["Is $2f+1$ *enough*?", "abde8"],
  ["$$\n\\hat{x}_1 \\neq \\overline{y} \\sqrt[3]{z} \\tag{1}\n$$", "1cdd5"],
  ["$a \\vdots b \\rule[-1em]{1em}{2em}$", "8bf73"],
  ['`<span class="katex-base">` and katex-tag', "06ec2"],
])("with an older or a chosen seed, a question keeps its code in a newer KaTeX (%#)", (text, released) => {
  expect(codeOf([{ sheet: markdownHtml(text), key: "" }], "secret")).toBe(released);
});

test.each([
  ["<p>Sum: 3</p>", '<style>b { color: red }</style><div title="a > b">\n<b>Sum</b>: 3</div>'],
  ["a &lt; b&#39;s", "a &#x3C; b's"],
  [markdownHtml("$x^2$ ms"), '<span class="katex"><annotation>x^2</annotation><span>x²</span></span> ms'],
])("other markup gives the same code (%#)", (one, other) => {
  expect(code(one)).toBe(code(other));
});

test.each([
  ["<td>1</td><td>23</td>", "<td>12</td><td>3</td>"],
  ["a &lt; b", "a &gt; b"],
  [markdownHtml("$x^2$"), markdownHtml("$x_2$")],
  [markdownHtml("$x$ ms"), markdownHtml("$x$ s")],
  ['<img src="data:a">', '<img src="data:b">'],
  ['<figure role="img" aria-label="A is up.">', '<figure role="img" aria-label="B is up.">'],
])("other content gives another code (%#)", (one, other) => {
  expect(code(one)).not.toBe(code(other));
});
