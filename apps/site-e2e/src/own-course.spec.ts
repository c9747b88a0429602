/** A new course: the size of its site, its language, and the lessons that it takes from Lightcone. */
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, relative, sep } from "node:path";
import { promisify } from "node:util";
import { serve, serveCourse } from "@lightcone/site-builder";
import type { Locator } from "@playwright/test";
import { englishOn, pseudoMessages } from "./pseudo-language.ts";
import { Course, expect, test as base } from "./course.ts";
import { failDrawing } from "./fail-drawing.ts";

const command = join(import.meta.dirname, "../../cli/bin/lightcone.mjs");
const lightcone = (cwd: string, ...args: string[]) =>
  promisify(execFile)(process.execPath, [command, ...args], { cwd });

const test = base.extend<{ folder: string }>({
  folder: async ({}, use) => {
    const folder = await mkdtemp(join(tmpdir(), "course-"));
    await lightcone(folder, "new", ".");
    await use(folder);
    await rm(folder, { recursive: true });
  },
});
test.use({ hasServiceWorker: true });

/** The addresses in a page, a style sheet, a script or an offline manifest. */
function linksIn(file: string, text: string): string[] {
  const found = (pattern: RegExp, prefix = "") =>
    [...text.matchAll(pattern)].map(([, link]) => prefix + link);
  if (file.endsWith(".html") && !file.includes("sandbox")) return found(/<\w[^<>]* (?:href|src)="([^"]+)"/g);
  if (file.endsWith(".css")) return found(/url\(["']?([^)"']+)/g);
  if (/offline.*json$/.test(file)) return found(/"([^"]+\.\w+)[?"]/g, "/");
  return file.endsWith(".js") ? found(/(static\/(?:chunks|media)\/[^"]+)"/g, "/_next/") : [];
}

test("one lesson makes a small site without dead links, which works offline", async ({ folder, page }) => {
  await lightcone(folder, "build", "--origin=https://example.org");
  const dir = join(folder, "out");
  const files = (await readdir(dir, { recursive: true, withFileTypes: true }))
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => relative(dir, join(parentPath, name)).replaceAll(sep, "/"));
  expect(files.length).toBeLessThan(1000);
  expect(files.filter((file) => /^docs\/(?:code-style|grading|protocols\/raft)/.test(file))).toEqual([]);
  const targets = new Set<string>();
  for (const file of files)
    for (const link of linksIn(file, await readFile(join(dir, file), "latin1"))) {
      const { host, pathname } = new URL(link, `https://example.org/${file}`);
      if (host === "example.org") targets.add(decodeURI(pathname).replace(/\/$/, "/index.html"));
    }
  expect(targets).toContain("/docs/simulation/index.html");
  expect([...targets].filter((path) => !existsSync(join(dir, path)))).toEqual([]);

  const served = await serve({ dir, port: 0 });
  const course = new Course(page, served.url);
  const cell = course.cell("conversation");
  try {
    await course.open("lessons/first-lesson/");
    await cell.write("6 * 7");
    await expect(cell.locator.locator(".monaco-editor").first()).toBeVisible();
    await cell.run();
    await expect(page.locator("script[data-offline]")).toHaveAttribute("data-state", "stored");
    expect(course.messages).toEqual([]);
  } finally {
    await served.close();
  }
  await page.reload();
  await cell.run();
  await expect(cell.value).toHaveText("42");
  await page.getByRole("button", { name: "Search" }).click();
  await page.locator(".search-field input").fill("patient");
  await expect(page.getByRole("option", { name: "Patient enough" })).toBeVisible();
});

const languageOf = (locator: Locator) =>
  locator
    .first()
    .evaluate(
      (element) => `${element.closest<HTMLElement>("[lang]")!.lang} ${getComputedStyle(element).direction}`,
    );

test("an Arabic course has an English interface, and credits the English lessons that it takes", async ({
  folder,
  page,
}) => {
  const file = join(folder, "course.json");
  const table = JSON.parse(await readFile(file, "utf8"));
  table.parts[0].lessons.push({ from: "lightcone", slug: "cap" });
  table.assignments = [
    { id: "one", title: "واجب", exercises: { "first-lesson/patient-enough": 1 }, labs: { store: 1 } },
  ];
  await writeFile(
    file,
    JSON.stringify({ ...table, language: "ar", labs: [{ from: "lightcone", slug: "store" }] }),
  );
  await lightcone(folder, "copy", "end-to-end");
  const served = await serveCourse({ folder });
  const course = new Course(page, served.url);
  try {
    await course.open("lessons/first-lesson/");
    for (const own of [
      "html",
      "h1",
      ".prose > p",
      ".lc-title:not([hidden]), .lc-cell-title",
      ".lc-task",
      ".lc-input label",
      ".lc-option .lc-prose",
    ])
      expect(await languageOf(page.locator(own)), own).toBe("ar rtl");
    for (const ours of [
      ".site-header nav",
      ".facts",
      ".lc-run",
      ".lc-check",
      ".lc-code",
      ".lc-diagram",
      ".lc-your-work",
    ])
      expect(await languageOf(page.locator(ours)), ours).toBe("en ltr");
    await expect(page.locator(".attribution")).toHaveCount(0);

    for (const path of ["assignments/", "assignments/one/"]) {
      await page.goto(served.url + path);
      const main = page.locator("main");
      for (const own of ["واجب", "Patient enough"])
        expect(await languageOf(main.getByText(own)), own).toBe("ar rtl");
    }

    await course.open("lessons/cap/");
    expect(await languageOf(page.locator(".prose > p"))).toBe("en ltr");
    await expect(page.locator(".attribution")).toHaveText(/^From Lightcone.*CC BY 4.0/);
    await expect(page.locator(".lc-run").first()).toBeEnabled();
    expect(course.messages).toEqual([]);
    const credits = {
      "lessons/end-to-end/": "Adapted from Lightcone",
      "lessons/cap/notebook.json": "CC BY 4.0",
      "labs/store/": "CC BY 4.0",
      "licenses/": "adapted for this course",
    };
    for (const [path, credit] of Object.entries(credits))
      expect(await (await page.request.get(served.url + path)).text()).toContain(credit);
  } finally {
    await served.close();
  }
});

test("a translated course has no English that is marked as its own language", async ({ folder, page }) => {
  const file = join(folder, "course.json");
  const table = JSON.parse(await readFile(file, "utf8"));
  await writeFile(file, JSON.stringify({ ...table, language: "el" }));
  // The default captions of services are English, so the manual tells the authors of other languages to write their own.
  const lesson = join(folder, "lessons/first-lesson/lesson.mdx");
  const narrated = (await readFile(lesson, "utf8")).replace(
    "  goal: {",
    '  narrate: () => "Ένα βήμα.",\n  goal: {',
  );
  await writeFile(lesson, narrated);
  await lightcone(folder, "record");
  const sources = (await readdir(folder, { recursive: true })).filter(
    (path) => /^[^.].*\.(?:mdx?|json|ts|bib)$/.test(path) && !/node_modules|README|recorded/.test(path),
  );
  const authored = await Promise.all(sources.map((path) => readFile(join(folder, path), "utf8")));
  await writeFile(join(folder, "translations.json"), JSON.stringify({ el: pseudoMessages }));

  const served = await serveCourse({ folder });
  try {
    for (const path of ["", "map/", "review/key-points/", "notebook/", "lessons/first-lesson/"]) {
      await page.goto(served.url + path);
      await expect(page.locator(".search-button")).toBeEnabled();
      await expect(page.locator(".site-header nav")).not.toHaveText(/[a-z]/i);
      expect(await englishOn(page, "el", authored), path).toEqual([]);
    }

    const exercise = page.locator("#exercise-patient-enough");
    await exercise.locator(".lc-run").click();
    await expect(exercise.locator(".lc-findings").first()).toBeAttached();
    await exercise.locator(".lc-stuck-button").click();
    await expect(exercise.locator(".lc-stuck-choices")).not.toHaveText(/[a-z]/i);
    await exercise.locator(".lc-bar .lc-menu-button").click();
    await expect(page.getByRole("menu")).not.toHaveText(/[a-z]/i);
    expect(await englishOn(page, "el", authored)).toEqual([]);

    for (const part of ["main", "body"]) {
      await failDrawing(page.locator(part));
      await expect(page.locator("main.plain")).not.toHaveText(/[a-z]/i);
      expect(await languageOf(page.locator("main.plain h1 > span"))).toBe("el ltr");
    }
  } finally {
    await served.close();
  }
});
