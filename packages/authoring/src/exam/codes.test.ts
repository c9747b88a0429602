import { markdownHtml } from "@lightcone/lessons/markdown-html";
import { expect, test } from "vitest";
import { codeOf, randomSeed } from "./codes.ts";

const code = (sheet: string) => codeOf([{ sheet, key: "" }], randomSeed());

test("the code of a question never changes", () => {
  expect(code(markdownHtml("Is $2f+1$ *enough*?"))).toMatchInlineSnapshot(`"f4682"`);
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
