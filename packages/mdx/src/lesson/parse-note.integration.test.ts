import { describe, expect, test } from "vitest";
import { rendered } from "../../test/rendered.ts";
import { parseLesson } from "./parse-lesson.ts";

const parse = (text: string) => parseLesson(text, { file: "notes/week_two.md", slug: "two" });
function note(text: string) {
  const reading = parse(text);
  if (!reading.ok) throw new Error(JSON.stringify(reading.problems));
  return reading.lesson;
}
const html = (text: string) => rendered(note(text));

test.each([
  ["f<n/2 and {0, 1}", "<p>f&lt;n/2 and {0, 1}</p>"],
  [
    "List<Entry>, Set<A>, <source>, <script>",
    "List&lt;Entry&gt;, Set&lt;A&gt;, &lt;source&gt;, &lt;script&gt;",
  ],
  ["<div>a <key, value></div>", "a &lt;key, value&gt;"],
  ["---\ndate created: today\n---\n<aside>a</aside>", /^<p>a<\/p>$/],
  ["a<b and c>d, <b>e</b>", "a&lt;b and c&gt;d, <b>e</b>"],
  ["user:100:name, a:b:c :100::tada:", "user:100:name, a:b:c 💯🎉"],
  ['<div data-node="1">a</div>', "<div><p>a</p></div>"],
  ["<pre>\n<b>if</b> a\n    b\n</pre>", " a    b"],
  ['<video src="a.mp4">\n\nNext', "</video></p><p>Next</p>"],
  ["<b>Alone</b>", "<p><b>Alone</b></p>"],
  ["|a|\n|-:|\n|b<br>c|", '<td style="text-align:right">b<br/>c</td>'],
  ["<table>\n<tr><td colspan=2>a</table>", '<tbody><tr><td colSpan="2">a</td></tr></tbody>'],
  ["<details><summary>Why?</summary>\n\n*So.* </details>\n\nNext", "<em>So.</em> </p></details><p>Next</p>"],
  ["3. a\n   - b", '<ol start="3"><li>a<ul><li>b</li></ul></li></ol>'],
  ["- [x] ~~done~~ :warning:", /checked=""[^>]*> <del>done<\/del> ⚠/],
  ["> [!TIP]\n> Retry.", /markdown-alert-tip.*TIP<\/p><p>Retry\./],
  ["> [!NOTE] On its line", "<p> On its line</p>"],
  ["a[^1]\n\n[^1]: b", /href="#(user-content-fn-1)".*<li id="\1">/],
  ["```Go\nfunc f()\n```", /#7B3A8F[^>]*>func</],
  ["```no-such-language\nx\n```", /<pre.*>x</],
  ["```mermaid\ngraph TD\n```", '<canvas source="graph TD">'],
  ["```ts\u00a0cell id=sum\n1 + 1\n```", '<output id="sum">'],
  ['<div data-slide="only" onclick="x()" style="top:0">a</div>', '<div data-slide="only"><p>a'],
  [
    "$5 or **$10**, $HOME/$USER and $n$",
    /^<p>\$5 or <strong>\$10<\/strong>, \$HOME\/\$USER and <span class="katex/,
  ],
  ["$`a_1`$", "<msub>"],
  ["$$a > b$$", 'display="block"'],
  ["```math\na\n```", 'display="block"'],
  ["$$a +\nb\n$$\n\nText\n\n$$\nc\n$$", /<mi>b.*<p>Text<\/p>.*<mi>c/],
  ["$$\na$$\n\nText", /display="block".*<p>Text<\/p>/],
  ["$\\newcommand{\\R}{q}$ and $\\R$", "<mi>q</mi>"],
  ["$\\eqref{q}$\n\n$$\\begin{eqnarray}a &=& b \\label{q}\\end{eqnarray}$$", /<mn>1<\/mn>.*\(1\)/],
])("%j is shown without a warning", async (text, expected) => {
  expect(await html(text)).toMatch(expected);
  expect(note(text).warnings).toEqual([]);
});

test.each([
  ["$\\nonsense$", "<p><code>\\nonsense</code></p>", "as code"],
  ["<script>\nalert(1)\n</script>", "", "leaves out `<script>`"],
  ["[a](JavaScript:alert(1))", "<p><a>a</a></p>", "`javascript:`"],
  ["<!-- open\n\nSecret", "", "never closed"],
])("%j gets a warning", async (text, expected, message) => {
  expect(await html(text)).toBe(expected);
  expect(note(`\n\n${text}`).warnings).toMatchObject([
    { line: 3, severity: "warning", message: expect.stringContaining(message) },
  ]);
});

test.each([
  ["# One\n\n## A\n\n# B", "One", ["3 a", "2 b"]],
  ["\uFEFFOne\r\n===\r\n\r\n### 🚀 A\r\n### 🚀 A", "One", ["2 -a", "2 -a-1"]],
  ["---\ntitle: Raft: votes\nlayout: post\n---\n# A", "Raft: votes", ["2 a"]],
  ['+++\ntitle = "One"\n+++\n# One', "One", []],
  ["---\n\n# One\n\n---", "One", []],
  ["Text\n\n<details>\n\n## Answer\n\n</details>", "Week two", []],
])("%j has the title %s", (text, title, headings) => {
  expect(note(text).title).toBe(title);
  expect(note(text).headings.map(({ depth, id }) => `${depth} ${id}`)).toEqual(headings);
});

test("nothing of a note contains its comments", () => {
  const text =
    "---\nexam: secret\n---\na <!-- secret --> `<!-- code -->`\n\n> <!--\n> secret\n> -->\n\n[//]: # (secret)";
  expect(JSON.stringify(note(text))).not.toContain("secret");
  expect(note(text).body).toContain("<!-- code -->");
});

test.each([
  "<details><summary>Why?</summary>\n<!--\n\nsecret\n\n```ts cell id=a\nsecret\n```\n-->\n</details>",
  "- a\n  <!-- b\n- secret -->\n- c",
  '```mermaid\n%% secret\nstateDiagram\n  A --> B %% a "secret"\n```',
  "> ```Mermaid\n>%%secret\n> graph TD\n> ```",
  '![A ring <!-- a\nsecret\nb -->](a.png "<!-- secret -->")',
  '![A <!-- secret -->][a] <img src="a.png" alt="A <!-- secret -->">\n\n[a]: a.png "<!-- secret -->"',
  "It costs $5 <!-- secret: it was 4$ -->",
  "[1]\n\n[1]: /a\n\n[^1]: secret",
])("%j keeps its secret, and the lines after it", (text) => {
  const read = note(`${text}\n\n$\\nonsense$`);
  expect(JSON.stringify(read)).not.toContain("secret");
  expect(read.warnings).toMatchObject([{ line: text.split("\n").length + 2 }]);
});

test("a diagram keeps its directives and labels", () => {
  const value = '%%{init: {\n"theme": "dark"}\n}%%\ngraph TD\nA["a %% b"] --> B[c %% d]';
  const { body, tree } = note(`~~~mermaid\n${value}\n~~~`);
  expect([body, tree.children]).toMatchObject([expect.stringContaining(value), [{ value }]]);
});

test.each(["draft:true", "Draft: True", "draft = true"])("%j marks a draft", (line) => {
  expect(note(`---\ntitle: T\n${line}\n---\n`).draft).toBe(true);
});

test("the front matter of another tool never makes a note MDX", async () => {
  const text = '---\ndescription: D\n---\nSee <Quiz id="q" />';
  expect(await html(text)).toContain("See &lt;Quiz");
  expect(note(text).warnings).toHaveLength(1);
});

test("broken cells, and notes beyond the limits, are errors", () => {
  const texts = ["```ts cell\n1\n```", ">".repeat(50_000), "<div>".repeat(200), "a".repeat(2_000_001)];
  expect(texts.map((text) => parse(text).ok)).toEqual([false, false, false, false]);
});

describe("with the front matter of a lesson", () => {
  const head = "---\ntitle: T\nsummary: S\nobjectives: [one]\n---\n\n";

  test("the extension decides the format", async () => {
    expect(await html(`${head}It is {1 + 1}.`)).toBe("<p>It is {1 + 1}.</p>");
  });

  test("the text for notebooks lacks a cell that is in a comment", () => {
    expect(note(`${head}a{/* b */}\n\n{/*\n\n~~~ts cell id=c\n1\n~~~\n\n*/}`).body.trim()).toBe("a");
  });

  test("diagrams and descriptions lose their comments", () => {
    const read = note(`${head}![A {/* secret */}](a.png)\n\n~~~mermaid\n%% secret\ngraph TD\n~~~`);
    expect(JSON.stringify(read)).not.toContain("secret");
    expect(JSON.stringify(read)).toContain('"alt":"A"');
  });

  test("the comments of MDX are not published", async () => {
    const text = `${head}f<n/2 {/* a \`secret\` */}\`{/* code */}\``;
    expect(await html(text)).toBe("<p>f&lt;n/2 <code>{/* code */}</code></p>");
  });

  test("an element is refused, with the advice to rename the file", () => {
    expect(parse(`${head}See <Cite id="flp85" />.`).problems).toMatchObject([
      { line: 7, column: 5, hint: expect.stringContaining(".mdx") },
    ]);
  });
});

test("a note does not publish the answers of a quiz, but may show one as code", () => {
  const quiz = '<Quiz id="q">\n\nWhy?\n\n- [x] so\n\n</Quiz>';
  expect(parse(`# T\n\nf<n/2\n\n${quiz}`).problems).toMatchObject([
    { line: 5, message: "a Markdown file cannot have the element `Quiz`" },
  ]);
  expect(parse(`# T\n\nf<n/2\n\n~~~mdx\n${quiz}\n~~~`).ok).toBe(true);
});
