import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { rendered } from "../../test/rendered.ts";
import { labHtml } from "../compile.ts";
import { loadWhole, openCourse, passiveSvg } from "../load.ts";

type Files = Record<string, string>;

function courseWith(texts: Files, files: readonly string[] = [], options = {}) {
  const top = mkdtempSync(join(tmpdir(), "notes-"));
  onTestFinished(() => rmSync(top, { recursive: true }));
  const folder = join(top, "course");
  const lessons = Object.keys(texts).map((path) => ({ slug: basename(path)[0], path }));
  const table = { title: "T", description: "D", parts: [{ title: "P", summary: "S", lessons }], ...options };
  const all: Files = { ...texts, "course.json": JSON.stringify(table) };
  for (const path of [...Object.keys(all), ...files]) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), all[path] ?? "");
  }
  return folder;
}

async function load(folder: string, isPreview = false) {
  const loaded = await loadWhole(openCourse(folder), Infinity, isPreview);
  if (!loaded.ok) throw new Error(loaded.problems.map(({ message }) => message).join());
  return loaded.value;
}
const first = async (folder: string) => (await load(folder)).texts[0]!;
const mdx = "---\ntitle: T\nsummary: S\n---\n\n";

test.each([
  ["[b](<../b c.md#rule>)", '<a href="/lessons/b/#rule">'],
  ["![A ring][r]\n\n[r]: ../img/ring.png", '<img src="/files/img/ring.png" alt="A ring"/>'],
  ['<a href="/Q%26A%20ü.pdf#page=2">a</a>', 'href="/files/Q~26A%20%C3%BC.pdf#page=2"'],
  ["[a](demo.html)", 'href="/files/notes/demo~2ehtml.txt" download="demo.html"'],
  ["[a](/lab.tar.gz)", 'href="/files/lab~2etar~2egz.bin" download="lab.tar.gz"'],
  ["![A talk](../talk.mp4)", /<video src="\/files\/talk.mp4"[^>]* controls/],
  ["![A map](https://example.org/a.png)", '<a href="https://example.org/a.png">A map</a>'],
  ["![A map](http://example.com/a.png)", '<img src="https://example.com/a.png"'],
  ["[![A map](https://example.org/a.png)](/map/)", '<a href="/map/"><span>A map</span></a>'],
  ['<a name="x"></a>[a](#x)', 'href="#x"'],
])("%j works in Markdown and in MDX", async (text, expected) => {
  for (const own of [{ "notes/a.md": text }, { "notes/a.mdx": mdx + text }]) {
    const files = ["img/ring.png", "Q&A ü.pdf", "notes/demo.html", "talk.mp4", "lab.tar.gz"];
    const lesson = await first(
      courseWith({ ...own, "b c.md": "# Rule" }, files, { allowedHosts: ["example.com"] }),
    );
    expect(await rendered(lesson)).toMatch(expected);
    expect(lesson.warnings).toEqual([]);
  }
});

test("video and sound load nothing before they are played, however the author writes them", async () => {
  const written = [
    "![Talk](a.mp4)",
    "![Bell][bell]\n\n[bell]: a.mp3",
    "![Talk](https://example.com/a.webm)",
    '<img src="a.mp4" alt="Talk" />',
    '<video src="a.mp4" preload="auto" autoplay muted></video>',
    '<audio preload="auto"><source src="a.mp3" /></audio>',
  ];
  const text = written.join("\n\n");
  for (const own of [{ "a.md": text }, { "a.mdx": mdx + text }]) {
    const html = await rendered(
      await first(courseWith(own, ["a.mp4", "a.mp3"], { allowedHosts: ["example.com"] })),
    );
    expect(html.match(/<(?:video|audio) [^>]*preload="none"/g)).toHaveLength(written.length);
    expect(html).not.toMatch(/autoplay/i);
  }
});

test("frames and videos of a note load only from the course and from allowed hosts", async () => {
  const frames = ["org", "com"].map((end) => `<iframe src="https://example.${end}/v" title="Talk"></iframe>`);
  const text = `${frames.join("")}\n\n<video><source src="a.mp4"><track src="a.vtt"></video>`;
  const html = await rendered(
    await first(courseWith({ "a.md": text }, ["a.mp4", "a.vtt"], { allowedHosts: ["example.com"] })),
  );
  expect(html).toContain('<a href="https://example.org/v">Talk</a><iframe src="https://example.com/v"');
  expect(html).toMatch(/<video src="\/files\/a.mp4"[^>]*><track src="\/files\/a.vtt"/);
});

const assignment = { id: "first", title: "First", exercises: { "a/e": 1 } };

test.each([
  ["is published", "", {}, 1],
  ["of a graded exercise is secret", "graded", {}, 0],
  ["of an assigned exercise is secret", "", { assignments: [assignment] }, 0],
  ["is published with the solutions", "", { assignments: [{ ...assignment, showSolutions: true }] }, 1],
])("a picture in the explanation %s", async (_, attribute, options, count) => {
  const text = `${mdx}<Exercise id="e" title="E" ${attribute}>\n\nSolve it.\n\n</Exercise>\n`;
  const files = ["start", "solution", "test"].map((name) => `exercises/e/${name}.ts`);
  const folder = courseWith({ "a.mdx": text }, [...files, "why.png"], options);
  writeFileSync(join(folder, "exercises/e/explanation.md"), "![The reason](../../why.png)");
  expect((await first(folder)).published).toHaveLength(count);
});

test("the text of a lab links to lessons and handouts", async () => {
  const folder = courseWith({ "a.md": "" }, ["lab/start.ts", "lab/solution.ts", "lab/stages/01-a/a.pdf"], {
    labs: ["lab"],
  });
  writeFileSync(join(folder, "lab/lab.md"), mdx);
  writeFileSync(join(folder, "lab/stages/01-a/checks.ts"), "export const checks = () => ({});");
  writeFileSync(
    join(folder, "lab/stages/01-a/stage.md"),
    "# A\n[a](/a.md)[b](a.pdf)[c](../../solution.ts)<!-- d -->",
  );
  const lab = (await load(folder)).labs[0]!;
  const { text, file } = lab.stages[0]!.task;
  expect(await labHtml(text, { ...lab, file, address: (path) => `/ds${path}` })).toBe(
    '<p><a href="/ds/lessons/a/">a</a><a href="/ds/files/lab/stages/01-a/a.pdf">b</a><span>c</span></p>',
  );
  expect(lab.warnings).toHaveLength(1);
  expect(text).not.toContain("<!--"); // the search reads it too
});

test("a picture beside an MDX lesson keeps its released address", async () => {
  const lesson = await first(courseWith({ "x/a.mdx": `${mdx}![A](./my%20ring.png)` }, ["x/my ring.png"]));
  expect(lesson.published).toEqual([{ path: "x/my ring.png", address: "/lessons/a/my%20ring.png" }]);
});

test.each([
  "[a](b.md)",
  "[a](/lessons/b/)",
  "[a](../../docs/b/)",
  "[a](#b%)",
  "![a](b.png)",
  "![](ring.png)",
  "[a](%00)",
])("%j is a warning in Markdown and an error in MDX", async (text) => {
  expect((await first(courseWith({ "a.md": text }, ["ring.png"]))).warnings).toHaveLength(1);
  await expect(load(courseWith({ "a.mdx": mdx + text }, ["ring.png"]))).rejects.toThrow();
});

test("no link publishes a private file, not even through a symbolic link", { tags: "posix" }, async () => {
  const secrets = [
    ...[
      "../outside.txt",
      ".env",
      ".git/config",
      "node_modules/x/a.png",
      "exam.md",
      "a.md.bak",
      "course.json",
    ],
    ...[
      "x/exercises/e/solution.ts",
      "x/exercises/e/explanation.md",
      "x/exercises/e/final-test.ts",
      "x/exercises/e/accepted-mutants.txt",
      "x/recorded/exercises/e.json",
    ],
    ...["lab/solution.ts", "lab/right-b.ts", "lab/stages/01-a/reference.ts", "lab/stages/01-a/bugs.md"],
  ];
  const names = [...secrets, ...secrets.map((_, i) => `${i}.png`), "%2e%2e/outside.txt", "/../outside.txt"];
  const text = [...names, "lab/start.ts"].map((name) => `[a](${name}) ![a](${name})`).join("\n");
  const folder = courseWith({ "a.md": text }, [...secrets, "lab/start.ts"]);
  secrets.forEach((path, i) => symlinkSync(path, join(folder, `${i}.png`)));
  const { published, warnings } = await first(folder);
  expect(published).toEqual([{ path: "lab/start.ts", address: "/files/lab/start.ts" }]);
  expect(warnings).toHaveLength(2 * names.length);
  await expect(load(courseWith({ "../a.md": "" }))).rejects.toThrow("outside the folder");
});

test("a link can publish a copy of the course's export of works, but not the export", async () => {
  const files = ["bibliography.bib", "handouts/bibliography.bib"];
  const text = "[a](../bibliography.bib)\n[b](/handouts/bibliography.bib)";
  const refusal = "does not publish `../bibliography.bib`";
  const { published, warnings } = await first(courseWith({ "x/a.md": text }, files));
  expect(published.map(({ path }) => path)).toEqual(["handouts/bibliography.bib"]);
  expect(warnings).toMatchObject([{ message: expect.stringContaining(refusal) }]);
  await expect(load(courseWith({ "x/a.mdx": mdx + text }, files))).rejects.toThrow(refusal);
});

test("an SVG file that may run code becomes a picture of itself", () => {
  const served = (text: string) => String(passiveSvg(Buffer.from(text)));
  expect(served("<svg><path/></svg>")).toBe("<svg><path/></svg>");
  for (const inner of ["<script/>", '<g onload="f()"/>', '<a href="java&#115;cript:f()"/>'])
    expect(served(`<svg viewBox="1 1 8 4">${inner}</svg>`)).toMatch(
      /^<svg [^>]*viewBox="0 0 8 4"><image [^>]*><\/svg>$/,
    );
});

test("a build leaves out drafts, even broken ones, and a preview leaves out only broken lessons", async () => {
  const folder = courseWith(
    {
      "a.md": "---\ndraft: true\n---\nSoon",
      "b.mdx": "---\ndraft: true\n---\n<",
      "c.mdx": "---\ntitle: T\nsummary: S\nneeds: [a]\n---\n[a](a.md) [b](/lessons/b/)",
    },
    [],
    { syllabus: { summary: "S", weeks: [{ title: "W", lessons: ["a", "b", "c"], exercises: ["b/e"] }] } },
  );
  const { texts, course } = await load(folder);
  expect(texts).toMatchObject([{ slug: "c", needs: [] }]);
  expect(await rendered(texts[0]!)).toBe("<p><span>a</span> <span>b</span></p>");
  expect(course.syllabus?.weeks).toMatchObject([{ lessons: ["c"], exercises: [] }]);
  const preview = await load(folder, true);
  expect(preview.texts.map(({ slug }) => slug)).toEqual(["a", "c"]);
  expect([...preview.broken.keys()]).toEqual(["/lessons/b/"]);
});

test("a preview leaves out a broken lab, and the plans that name it still work", async () => {
  const folder = courseWith({ "a.md": "" }, ["lab/start.ts"], {
    labs: ["lab"],
    assignments: [{ id: "one", title: "One", labs: { lab: 1 } }],
    syllabus: { summary: "S", weeks: [{ title: "W", lessons: ["a"], labs: ["lab/a"], assignment: "one" }] },
  });
  await expect(load(folder)).rejects.toThrow("no such file");
  const { broken, course } = await load(folder, true);
  expect([...broken.keys()]).toEqual(["/labs/lab/"]);
  expect(course).toMatchObject({
    assignments: [],
    syllabus: { weeks: [{ labs: [], assignment: undefined }] },
  });
});

test("links to labs and assignments that the site lacks become text", async () => {
  const texts = {
    "a.md": "[a](/labs/x/)[b](/assignments/x/)[c](/assignments/one/)",
    "b.md": "---\ndraft: true\n---",
  };
  const assignments = [{ id: "one", title: "One", exercises: { "b/e": 1 } }];
  const lesson = await first(courseWith(texts, [], { assignments }));
  expect(await rendered(lesson)).toBe("<p><span>a</span><span>b</span><span>c</span></p>");
  expect(lesson.warnings).toHaveLength(3);
});

test("a tag in MDX still leads to other pages of the host", async () => {
  const links = 'See <a href="/staff/">a</a><a href="../../../slides.pdf">b</a>';
  expect(await rendered(await first(courseWith({ "a.mdx": mdx + links })))).toBe(`<p>${links}</p>`);
});

test("a link to /review/ leads to the course's own text of that name, if it has one", async () => {
  const linking = { "a.mdx": `${mdx}[Review](/review/)` };
  expect(await rendered(await first(courseWith(linking)))).toContain('href="/review/"');
  const own = courseWith({ ...linking, "review.md": "# Review\n\nText." });
  expect(await rendered(await first(own))).toContain('href="/lessons/r/"');
});
