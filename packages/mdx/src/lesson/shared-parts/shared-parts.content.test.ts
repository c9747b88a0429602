import { mkdir, mkdtemp, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { courseWith, type Texts } from "../../../test/mistakes/mistake.ts";
import { problemsWith } from "../../../test/mistakes/read-texts.ts";
import { withPart } from "../../../test/mistakes/shared-parts.ts";
import { rendered } from "../../../test/rendered.ts";
import { openFolder } from "../../files/course-folder.ts";
import { loadWhole, openCourse } from "../../load.ts";
import { notebookOfLesson } from "../../notebook/from-lesson.ts";
import { passagesOf } from "../../text/passages.ts";
import { loadSharedParts } from "./load-parts.ts";

async function folderWith(texts: Texts): Promise<string> {
  const top = await mkdtemp(join(tmpdir(), "parts-"));
  onTestFinished(() => rm(top, { recursive: true }));
  for (const [path, text] of Object.entries(courseWith(texts))) {
    await mkdir(dirname(join(top, "course", path)), { recursive: true });
    await writeFile(join(top, "course", path), text!);
  }
  return join(top, "course");
}

async function lessonWith(texts: Texts, keepsPrivateNotes = false) {
  const loaded = await loadWhole(
    openCourse(await folderWith(texts), undefined, "", undefined, keepsPrivateNotes),
  );
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  return loaded.value.texts[0]!;
}

const importing = (path: string, text = "<Model />") => `import Model from "${path}";\n\n${text}\n`;
const nothing = { works: new Map(), definitions: new Map() };

test("the headings, citations, search and reading time of a lesson include its parts", async () => {
  const part = `# Model\n\nNodes crash <Cite id="flp85" />.\n\n${"word ".repeat(460)}`;
  const lesson = await lessonWith(
    withPart(part, importing("../../shared/model.mdx", "## Model\n\n<Model />")),
  );
  expect(lesson).toMatchObject({
    headings: [{ id: "model" }, { id: "model-1", depth: 2 }],
    mentions: [{ id: "flp85", position: { file: "shared/model.mdx", line: 3 } }],
    readingMinutes: 3,
    sharedParts: ["shared/model.mdx"],
  });
  expect(lesson.components).toBeUndefined();
  expect(passagesOf(lesson, () => "")[0]).toMatchObject({ section: "model-1", text: /Nodes crash/ });
});

test.each(["md", "mdx"])(
  "a part in .%s has its own paths and labels, and shares its macros",
  async (ending) => {
    const part =
      '<img src="a.png" alt="Part" /> [Raft][to]\n\n$\\newcommand{\\n}{7}$\n\n[to]: ../lessons/raft/lesson.mdx';
    const text = importing(
      `../../shared/a.${ending}`,
      "<Model />\n\n![Own](a.png) [Up][to] $\\n$\n\n[to]: /",
    );
    const files = { [`shared/a.${ending}`]: part, "shared/a.png": "1", "lessons/clocks/a.png": "2" };
    const lesson = await lessonWith(withPart("", text, files));
    expect(await rendered(lesson)).toMatch(
      /src="\/files\/shared\/a.png".*href="\/lessons\/raft\/".*src="\/lessons\/clocks\/a.png".*href="\/".*<mn>7/,
    );
    expect(JSON.stringify(notebookOfLesson(lesson, nothing))).toMatch(
      /\[Part\]\(\/files\/shared\/a.png\).*\[Own\]\(\/lessons\/clocks\/a.png\)/,
    );
  },
);

test("the private notes of a part are in a preview, but not in its notebook", async () => {
  const lesson = await lessonWith(withPart('Shown\n\n<div data-slide="notes">\n\nsecret\n\n</div>\n'), true);
  const notebook = JSON.stringify(notebookOfLesson(lesson, nothing));
  expect(await rendered(lesson)).toContain("secret");
  expect(notebook).toContain("Shown");
  expect(notebook).not.toContain("secret");
});

test("comments, front matter and private notes of nested parts stay out of the lesson", async () => {
  const notes = '\n\n<div data-slide="notes">\n\nsecret\n\n</div>\n';
  const outer = `---\nnote: secret\n---\n${importing("./inner.md").replace(";", "; // secret")}\nOuter {/* secret */}${notes}`;
  const inner = `Inner <!-- secret -->\n\n[//]: # (secret)${notes}`;
  const lesson = await lessonWith(withPart(outer, undefined, { "shared/inner.md": inner }));
  const notebook = JSON.stringify(notebookOfLesson(lesson, nothing));
  for (const output of [lesson.body, notebook, await rendered(lesson)]) {
    expect(output).toMatch(/Inner[^]*Outer/);
    expect(output).not.toMatch(/secret|import/);
  }
});

test("a part goes together with a component that the lesson defines", async () => {
  const text = `import Model from "../../shared/model.mdx";\nexport const Rule = () => <b>Vote.</b>;\n\n<Model />\n\n<Rule />`;
  const lesson = await lessonWith(withPart("Nodes crash.", text));
  expect(lesson.body).toMatch(/export const Rule[^]*Nodes crash/);
  expect(lesson.components?.uses).toMatchObject([{ name: "Rule" }]);
});

test("a preview leaves out only the lessons whose part has a mistake", async () => {
  const folder = await folderWith(withPart('<Cite id="missing" />'));
  const loaded = await loadWhole(openCourse(folder), Infinity, true);
  expect(loaded.ok && [...loaded.value.broken.keys()]).toEqual(["/lessons/clocks/"]);
});

// Not on Windows, because symbolic links need a privilege there.
test.skipIf(process.platform === "win32")("a symbolic link cannot lead out of the course", async () => {
  const folder = await folderWith(withPart("", importing("./link.mdx")));
  await writeFile(join(folder, "../outside.mdx"), "Secret.");
  await symlink(join(folder, "../outside.mdx"), join(folder, "lessons/clocks/link.mdx"));
  expect(await loadWhole(openCourse(folder))).toMatchObject({
    problems: [{ message: expect.stringContaining("is outside the folder") }],
  });
});

test("parts that double at each level are refused", async () => {
  const levels = Array.from({ length: 40 }, (_, level) => [
    `shared/${level}.mdx`,
    importing(`./${level + 1}.mdx`, "<Model />\n\n<Model />"),
  ]);
  const files = { ...Object.fromEntries(levels), "shared/40.mdx": "End." };
  expect(await problemsWith(withPart(importing("./0.mdx"), undefined, files))).toEqual([
    expect.stringContaining("a lesson can use parts 200 times"),
  ]);
});

test("no built-in lesson imports a part, which `copy` and `from` would not bring along", async () => {
  const folder = openFolder(join(import.meta.dirname, "../../../../../content"));
  const files = [...(await folder.list("opening")), ...(await folder.list("lessons"))];
  const lessons = files.filter((path) => path.endsWith(".mdx"));
  expect(lessons).not.toEqual([]);
  for (const path of lessons)
    expect(await loadSharedParts(folder, path, await readFile(join(folder.path, path), "utf8"))).toEqual({});
});

test("a part in Markdown omits <Notes> with a warning", async () => {
  const inner = "Shown\n\n<Notes>secret</Notes>\n";
  const lesson = await lessonWith(withPart(importing("./inner.md"), undefined, { "shared/inner.md": inner }));
  expect(lesson.body).toContain("Shown");
  expect(lesson.body).not.toContain("secret");
  expect(lesson.warnings).toMatchObject([{ file: "shared/inner.md", line: 3 }]);
});
