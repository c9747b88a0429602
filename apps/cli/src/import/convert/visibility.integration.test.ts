import { expect, test } from "vitest";
import { notesWith } from "../../../test/notes.ts";

const neighbors = {
  ".gitignore": "ignored.md",
  "ignored.md": "SECRET",
  "exam.md": "---\ndraft: true\n---\nSECRET",
  "other.md": "%%\n## Old\nSECRET ^old\n%%",
  "key.png": "",
};

async function convert(settings: string, text: string) {
  const notes = notesWith({ ...neighbors, [settings]: "", "page.md": `${text}\n\n## Public` });
  const { printed } = await notes.import();
  return { text: notes.copy("page.md"), printed };
}

test.each([
  ["mkdocs.yml", '--8<-- "exam.md"\n--8<-- "ignored.md"'],
  ["mkdocs.yml", "{#SECRET#} {#- SECRET -#}\n\n[//]: # (SECRET ![](key.png))"],
  [".obsidian/app.json", "![[other#Old]] ![[other#^old]] $$a %%SECRET%%$$"],
  [".obsidian/app.json", "---\ntitle: A %%SECRET%%\n---"],
  ["_toc.yml", 'Text\n+++ {"tags": ["remove-cell"]}\nSECRET\n\n+++'],
  ["_toc.yml", '+++ {"tags": ["remove-cell"]}\n```\nSECRET\n```\n```{code-cell}\n1\n```'],
  ["_toc.yml", "```{code-cell}\n#| tags:\n#|  - remove-cell\nSECRET\n```"],
  ["_toc.yml", "```{ifconfig} teacher\nSECRET\n```"],
  ["_quarto.yml", '[SECRET ![](key.png)]{.content-visible when-profile="teacher"} ![](key.png){.hidden}'],
  ["_quarto.yml", '## SECRET {visibility="hidden"}\n::: callout-tip\n## SECRET\n:::\n### SECRET'],
  ["_quarto.yml", "::: notes\n::: column :::\na\n:::\nSECRET\n:::"],
  ["_quarto.yml", '::: {style="display: none"}\nSECRET\n:::\n```{.r .hidden}\nSECRET\n```'],
  ["_quarto.yml", "```{r}\n#| echo: false # for now\nSECRET\n```\n```{r, echo=answers}\nSECRET\n```"],
  ["_quarto.yml", "```{r}\nknitr::opts_chunk$set(echo = FALSE)\n```\n```{r}\nSECRET\n```"],
  ["_config.yml", '{% if jekyll.environment != "production" %}SECRET{% endif %}'],
  ["_config.yml", "SECRET\n{: .hidden}"],
  ["_toc.yml", "```{note}\n```js\na\n```\n```\n\n<div hidden>SECRET</div>\n\n```js\na\n```"],
  ["_config.yml", "> ```\n> a\n\n<div hidden>SECRET</div>"],
  ["_config.yml", "1) ```\n   a\n   ```\n\n<div hidden>SECRET</div>"],
  ["_config.yml", "<!--\n```\n-->\n\n<div hidden>SECRET</div>\n\n```\na\n```"],
  ...["1. a\n   ```\n   b\n```", "> ```\na\n```", "```\na\n    ```", "    ```\na\n```"].map((code) => [
    "_config.yml",
    `${code}\n\n<div hidden>SECRET</div>\n\n\`\`\`js\na\n\`\`\``,
  ]),
])("with %s, leaves out %j", async (settings, written) => {
  const { text, printed } = await convert(settings, written);
  expect(text).not.toContain("SECRET");
  expect(text).toContain("## Public");
  expect(printed).toContain("Pictures and handouts: 0");
});

test.each([
  ["mkdocs.yml", "??? question Why, though?\n    ANSWER"],
  ["mkdocs.yml", '=== "A"\n    ANSWER\n\n===+ "B"\n    Task'],
  [
    "docusaurus.config.js",
    '<Tabs defaultValue="b">\n<TabItem value="a">ANSWER</TabItem>\n<TabItem value="b">Task</TabItem>\n</Tabs>',
  ],
  ["docusaurus.config.js", "Why? <Spoiler>ANSWER</Spoiler>"],
  [".obsidian/app.json", "> [!my_answer]-(a)\n> ANSWER"],
  ["_toc.yml", "```{admonition} Why?\n\n:class: dropdown\nANSWER\n```"],
  ["_toc.yml", "```{container} toggle\nANSWER\n```\n```{code-block}\n:class: toggle\nANSWER\n```"],
  ["_toc.yml", ":::{tip .dropdown} Why?\nANSWER\n:::"],
  ["_toc.yml", '+++ {"tags": ["hide-cell"]}\nANSWER\n\n+++'],
  ["_quarto.yml", '::: {.callout-note title="Is {a} a quorum?"\n  collapse="true"}\nANSWER\n:::'],
  ["_config.yml", "{: .solution }\n> ANSWER"],
  ["_config.yml", "- ANSWER\n- ANSWER\n{: .solution}\n\n```\nANSWER\n```\n{: .solution}"],
  ["_config.yml", "> Why?\n> > ANSWER\n> >\n> > ANSWER\n> {: .solution}\n{: .challenge}"],
  ["_config.yml", "{% details Why? %}\nANSWER\n{% enddetails %}"],
])("with %s, folds %j", async (settings, written) => {
  const { text } = await convert(settings, written);
  const visible = text.replace(/<details>[^]*?<\/details>/g, "");
  expect(text.match(/ANSWER/g)).toEqual(written.match(/ANSWER/g));
  expect(visible).not.toContain("ANSWER");
  expect(visible).toContain("## Public");
});

test.each([
  ["_toc.yml", "```{solution-start} a\n:hidden:\n```"],
  ["docusaurus.config.js", "{isTeacher && <p>Two.</p>}"],
])("with %s, %j makes a draft", async (settings, written) => {
  const { text, printed } = await convert(settings, written);
  expect(text).toContain("draft: true");
  expect(printed).toMatch(/page\.md:1 a draft, because .* may hide a part of it/);
});

test("the rules of the repository around the notes count, and a link to a private file makes a draft", async () => {
  const notes = notesWith({
    "../.git/HEAD": "",
    "../.gitignore": "/notes/*-key.md",
    "a-key.md": "SECRET",
    "a.md": "[Key](private/key.pdf)",
    "private/key.pdf": "",
  });
  expect((await notes.import()).printed).toContain(
    'a.md:1 a draft, because it would publish "private/key.pdf"',
  );
  expect(notes.everythingIn("../course")).toContain("draft: true");
  expect(notes.everythingIn("../course")).not.toContain("SECRET");
});

test("a picture with a width loses the comments in its description", async () => {
  const notes = notesWith({ "a.md": "![A ring <!-- secret -->](a.png){width=50}", "a.png": "" });
  await notes.import();
  expect(notes.copy("a.md")).toContain('alt="A ring"');
});
