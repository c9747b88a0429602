import { describe, expect, test } from "vitest";
import { notesWith } from "../../../test/notes.ts";
import { privateKindOf } from "./words.ts";

const isDraft = (text) => /^---\n(.*\n)*?draft: true\n---/.test(text);
const head = (settings, text = "Text.") => `---\n${settings}\n---\n\n${text}`;
const slides = (...parts) => parts.join("\n\n---\n\n");

describe("known hidden parts are removed, and the rest is published", () => {
  const hiding = { "_toc.yml": "", "_config.yml": "sphinx:\n  config:\n    hide_solutions: true" };

  test.each([
    ['<div style="color: red; display: none">\n\n# SECRET\n\n<div>a</div>\n\nSECRET\n\n</div>', {}],
    ["<p hidden>SECRET\n\n<span class='a d-none'>SECRET</span> <img hidden src=key.png>", {}],
    ['<section data-visibility="hidden">SECRET</section><template>SECRET</template>', {}],
    ['<style>.key, #b { display: none }</style>\n\n<b class="key">SECRET</b> <b id="b">SECRET</b>', {}],
    ['<div class="answer">SECRET</div>', { "style.css": ".answer { display: none; }" }],
    ['<aside class="notes">\nSECRET\n</aside>', {}],
    [head("revealOptions: {}", "One.\n\nNotes:\nSECRET\n\nSECRET\n\n---"), {}],
    ["One.\n\nnote: SECRET\n\n---", { "reveal-md.json": "{}" }],
    [slides("One.\n???\nSECRET", "Two."), {}],
    ["One.\n\n---\nname: a\nexclude: true\n\n# SECRET\n\n---", {}],
    ["One.\n\n---\nlayout: center\ndisabled: true\n---\n\nSECRET\n\n```\n---\n```\n\nSECRET\n\n---", {}],
    [slides("One.", '<!-- .slide: data-visibility="hidden" -->\nSECRET', "Two."), {}],
    ["\\iffalse\nSECRET \\iftrue SECRET \\fi SECRET\n\\else One. \\fi", {}],
    ["\\begin{comment}\nSECRET\n\\end{comment}\n\n\\note{SECRET {a} SECRET}", {}],
    ["```{note}\n<span hidden>SECRET</span>\n```", hiding],
    ["```{solution} a\nSECRET\n```\n\n```{admonition} SECRET\n:class: solution\nSECRET\n```", hiding],
    ["```{solution-start} a\n```\n\nSECRET\n\n```{solution-end}\n```", hiding],
    ["::: {.answer}\nSECRET\n:::", { "_quarto.yml": "show-answers: false" }],
    ['SECRET\n{: style="display:none"}\n\nSECRET\n{: .d-none }', { "_config.yml": "" }],
    ["\\begin{frame}<0>\nSECRET\n\\end{frame}", {}],
    ["```{comment}\nSECRET\n```", { "_quarto.yml": "" }],
    ["??? solution\n    SECRET", { "mkdocs.yml": "extra:\n  solutions: false" }],
  ])("%j", async (written, files) => {
    const notes = notesWith({ ...files, "key.png": "", "page.md": `${written}\n\nThe end.` });
    const { printed } = await notes.import();
    expect(notes.everythingIn("../course")).not.toContain("SECRET");
    expect(notes.copy("page.md")).toContain("The end.");
    expect(printed).toMatch(/handouts: 0.*Published: +1\n.*Needs a look: 0/s);
  });

  test("but not in code, and not what only looks hidden", async () => {
    const written =
      '`<p hidden>`\n\n```html\n<p hidden>a</p>\n```\n\n<p title="hidden" aria-hidden="true">$a \\iff b$</p>\n\nNote: this stays.\n';
    const notes = notesWith({ "page.md": written });
    await notes.import();
    expect(notes.copy("page.md")).toBe(written);
  });

  test("and the macros in them still work", async () => {
    const notes = notesWith({
      "page.md": head(
        "header-includes: \\newcommand{\\R}{r}",
        "<p hidden>$$\n\\def\\Q{\\mathcal{Q}} SECRET\n$$</p>\n\n$\\Q$",
      ),
    });
    await notes.import();
    expect(notes.copy("page.md")).toContain("$$\n\\def\\Q{\\mathcal{Q}}\n\\newcommand{\\R}{r}\n$$\n\n$\\Q$");
  });
});

describe("a page becomes a draft, with the reason", () => {
  const jekyll = { "_config.yml": "" };

  test.each([
    ["hw2/Solutions.md", "", {}, '"Solutions" looks like a solution'],
    ["a.md", "# Midterm 2026", {}, "looks like an exam"],
    ["_posts/2099-01-01-a.md", "", jekyll, '"date" is in the future'],
    ["a.md", "+++\npublishDate = 2099-01-01T09:00:00+01:00\n+++\n", {}, '"publishDate" is in the future'],
    ["a.md", head("expiryDate: 2001-01-01"), {}, "has passed"],
    ["a.md", head("release_date: 31.12.99"), {}, "cannot read"],
    ["a.md", head("visibility: instructors"), {}, '"visibility" may hide it'],
    ["a.md", head("build:\n  render: never"), {}, '"render" may hide it'],
    ["w/a.md", "", { "w/_index.md": head("cascade:\n  draft: true") }, '"draft" may hide it'],
    [
      "w/a.md",
      "",
      { "_config.yml": "defaults: [{ scope: { path: w }, values: { visibility: staff } }]" },
      '"visibility" may hide it',
    ],
    ["w/a.md", "", { "_quarto.yml": "", "w/_metadata.yml": "visibility: staff" }, '"visibility" may hide it'],
    ["w/a.md", "", { "mkdocs.yml": "", "w/.meta.yml": "visibility: staff" }, '"visibility" may hide it'],
    ["_keys/a.md", "", { "_config.yml": "collections: [keys]" }, 'lacks "output: true"'],
    ["a.md", "{% if site.time < page.opens %}Soon.{% else %}A{% endif %}", jekyll, "today's date"],
    [
      "a.md",
      "{% include gate.html %}",
      { ...jekyll, "_includes/gate.html": "{% assign t = 'now' | date: '%s' %}" },
      "today's date",
    ],
    ["a.md", "{% unless site.locked %}A{% endunless %}", jekyll, "needs the value of site.locked"],
    ["a.md", "{% if early %}Soon.{% else %}A{% endif %}", {}, "needs the value of early"],
    ["a.md", "", { "b.md": head("dg-publish: true") }, 'only notes with "dg-publish: true"'],
    ["a.md", "", { "quartz.config.ts": "filters: [Plugin.ExplicitPublish()]" }, '"publish: true"'],
    ["a.md", "", { "mkdocs.yml": "INHERIT: ../base.yml" }, "../base.yml, which cannot be read"],
    ["a.md", "", { "mkdocs.yml": "INHERIT: base.yml", "base.yml": "draft_docs: a.md" }, "do not publish it"],
    ["templates/a.md", "", { "mkdocs.yml": "" }, 'leaves out "templates"'],
    ["a.md", "", { "mkdocs.yml": "plugins: [search, encryptcontent]" }, "encryptcontent"],
    [
      "a.md",
      "",
      { "_quarto.yml": "metadata-files: [m.yml]", "m.yml": "website:\n  drafts: [a.md]" },
      "do not publish it",
    ],
    [
      "a.md",
      "",
      { "_quarto.yml": "profile:\n  default: s", "_quarto-s.yml": "project:\n  render: [b.qmd]" },
      "do not publish it",
    ],
    [
      "a.md",
      "",
      { "docusaurus.config.js": "docs: { include: ['public/**/*.{md,mdx}'] }" },
      "does not list it",
    ],
    ["a.md", "", { "docusaurus.config.js": "docs: { exclude: closedWeeks }" }, 'computes its "exclude"'],
    [
      "late/a.md",
      "",
      { "conf.py": "exclude_patterns = [\n  '_build',\n  'late/*',\n]" },
      "conf.py excludes it",
    ],
    ["a.md", "", { "../conf.py": "exclude_patterns = ['notes']" }, "conf.py excludes it"],
    ["late/a.md", "", { "../hugo.toml": "ignoreFiles = ['content/late/.*']" }, "hugo.toml excludes it"],
    ["a.md", slides("One.\n\nNote: ask about this.", "Two."), {}, "speaker notes"],
    ["x/a.md", "", { "x/mkdocs.yml": "", "y/_config.yml": "" }, "x/mkdocs.yml applies only if"],
    ["a.md", '{\n  "draft": true\n}\n', {}, 'its front matter has "draft"'],
    ["w/a.md", "", { "w/index.md": head("headless: true") }, '"headless" may hide it'],
    [
      "a.md",
      "!!! marking\n    A",
      { "mkdocs.yml": "", "x.css": ".md-typeset .marking { display: none }" },
      '"marking"',
    ],
    [
      "a.md",
      "> [!mine]\n> A",
      { ".obsidian/snippets/x.css": '.callout[data-callout="mine"] { display: none }' },
      '"mine"',
    ],
    ["a.md", '*A*{: style="display:none"} and B', jekyll, "may hide a part"],
    ["a.qmd", '`r if (FALSE) "A"`', {}, "may hide a part"],
    ["a.md", "```{eval-rst}\n.. only:: late\n\n  A\n```", { "_toc.yml": "" }, ".. only::"],
    ["a.mdx", "export const Aside = () => null;\n\n<Aside>A</Aside>", {}, "<Aside>"],
    ["a.md", "\\ifsolutions\nA\n\\fi", {}, "\\ifsolutions"],
    ["a.md", "<!-- begin solution -->\nA\n<!-- end solution -->", {}, "a script may remove"],
    ["a.md", "```python\n### BEGIN SOLUTION\n```", {}, "a script may remove"],
    ["a.md", "{{< answer >}}A{{< /answer >}}", {}, "{{< answer may hide"],
    ["a.md", "```{instructor-note}\nA\n```", {}, "instructor-note"],
    ["a.md", "::: {.teacher-only}\nA\n:::", { "_quarto.yml": "" }, "teacher-only"],
    ["a.md", "<StaffOnly>A</StaffOnly>", { "docusaurus.config.js": "" }, "StaffOnly"],
    ["a.md", '--8<-- "part.txt"', { "mkdocs.yml": "", "part.txt": "\\ifkey A \\fi" }, "\\ifkey"],
  ])("%s with %j and %j", async (name, text, files, reason) => {
    const notes = notesWith({ ...files, [name]: text });
    const { printed } = await notes.import();
    expect(isDraft(notes.copy(name.replace(/\.\w+$/, ".md")))).toBe(true);
    expect(printed.split("\n").filter((line) => line.includes("a draft, because"))).toContainEqual(
      expect.stringContaining(reason),
    );
  });

  test.each([
    [
      "a.md",
      head("date: 2099-01-01\ndue: 2099-02-01\nhide: [toc]\nnav_exclude: true"),
      { "mkdocs.yml": "plugins: [search]" },
    ],
    ["_posts/2099-01-01-a.md", "", { "_config.yml": "future: true" }],
    ["_w/a.md", "{% if site.early %}A{% endif %}", { "_config.yml": "collections:\n  w:\n    output: true" }],
    ["a.md", '<p class="d-none d-md-block">A</p>', {}],
    ["public/a.md", "", { "docusaurus.config.js": "include: ['public/**']" }],
    ["a.md", "", { "conf.py": "exclude_patterns = ['_build']" }],
  ])("but not %s with %j and %j", async (name, text, files) => {
    const notes = notesWith({ ...files, [name]: text });
    await notes.import();
    expect(isDraft(notes.copy(name))).toBe(false);
  });
});

test.each(
  [
    [
      "HW3_sol",
      "hw1-key",
      "Musterlösung",
      "final-2026",
      "quiz4",
      "AnswerKey",
      "答案",
      "instructor notes",
    ].map((name) => [name, true]),
    [
      "conflict-resolution",
      "examples",
      "final-project",
      "keys",
      "Questions and answers",
      "solvers",
      "staff",
    ].map((name) => [name, false]),
  ].flat(),
)("the name %s looks private: %s", (name, isPrivate) => expect(privateKindOf(name) !== null).toBe(isPrivate));

describe("importing again", () => {
  const copy = "../course/imported/notes/exam.md";

  test.each([
    ["the flag", (notes) => notes.import("../notes", "--publish", "exam.md")],
    ["the path in the report", (notes) => notes.import("../notes", "--publish", "../notes/exam.md")],
    ["a removed line", (notes) => notes.write({ [copy]: notes.read(copy).replace("draft: true\n", "") })],
    [
      "a changed value",
      (notes) => notes.write({ [copy]: notes.read(copy).replace("true", "false").replaceAll("\n", "\r\n") }),
    ],
  ])("keeps a page that %s has published, and still updates it", async (_, publish) => {
    const notes = notesWith({ "exam.md": "Old.", "quiz.md": "" });
    await notes.import();
    await publish(notes);
    for (const text of ["Newer.\n", "Newest.\n"]) {
      notes.write({ "exam.md": text });
      expect((await notes.import()).printed).not.toContain("exam.md");
      expect(notes.read(copy)).toBe(text);
    }
    expect(isDraft(notes.copy("quiz.md"))).toBe(true);
  });

  test("never unpublishes in doubt, and adds no doubtful text", async () => {
    const notes = notesWith({ "a.md": "Public words." });
    await notes.import();
    notes.write({ "a.md": head("publishDate: 2099-01-01", "Public words. SECRET") });
    expect((await notes.import()).printed).toContain(
      'stays public without its new text, although its "publishDate"',
    );
    expect(notes.copy("a.md")).toBe("Public words.\n");
    notes.write({ "a.md": head("publishDate: 2099-01-01", "Public.") });
    expect((await notes.import()).printed).toContain("stays public, although");
    expect(notes.copy("a.md")).toBe("Public.\n");
  });

  test("the flag publishes no declared draft, and refuses a name without a note", async () => {
    const notes = notesWith({ "exam.md": "", "a.md": head("draft: true") });
    await notes.import("../notes", "--publish", ".");
    expect(["exam.md", "a.md"].map(notes.copy).map(isDraft)).toEqual([false, true]);
    expect(await notes.import("../notes", "--publish", "exams")).toEqual({
      status: 2,
      printed: expect.stringContaining("names no note"),
    });
  });
});
