/** `npx nx pictures site-e2e [NAME...]`: serves the course as `npm start` does, and makes the pictures of the manual and the README. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { findBrowser } from "@lightcone/config/browser";
import { previewCourse } from "@lightcone/site-builder";
import { type Browser, chromium, type Page } from "@playwright/test";
import { Course, saveData, withoutServiceWorkers } from "../src/course.ts";
import { expect, expectTimeoutMs } from "../src/expect.ts";
import { animation } from "./animation.ts";
import { game, inspect, opponent } from "./games.ts";
import { fileOf, type Name, names } from "./names.ts";
import { cell, drill, exercise, lab, lesson, review } from "./studying.ts";
import { assignment, feedback, firstLesson, slides } from "./teaching.ts";
import { root } from "./workspace.ts";

/** Each shot acts as a new reader, asserts what its picture should show, and returns the file's content. */
const shots: Record<Name, (course: Course) => Promise<Buffer>> = {
  lesson,
  cell,
  game,
  opponent,
  inspect,
  exercise,
  drill,
  review,
  lab,
  slides,
  assignment,
  feedback,
  "first-lesson": firstLesson,
  animation,
};

const time = new Date("2026-10-05T10:00:00Z");

function chosenNames(args: readonly string[]): readonly Name[] {
  const unknown = args.find((arg) => !Object.hasOwn(shots, arg));
  if (unknown === undefined) return args.length === 0 ? names : names.filter((name) => args.includes(name));
  console.error(
    `There is no picture "${unknown}". Name none for all of them, or some of these: ${names.join(", ")}.`,
  );
  process.exit(2);
}

async function openPage(browser: Browser, isAnimated: boolean): Promise<Page> {
  const page = await browser.newPage({
    viewport: { width: 800, height: 1600 },
    deviceScaleFactor: isAnimated ? 1 : 1.25,
    reducedMotion: isAnimated ? "no-preference" : "reduce",
    locale: "en-US",
    timezoneId: "UTC",
  });
  page.setDefaultTimeout(expectTimeoutMs);
  await page.addInitScript(withoutServiceWorkers);
  await page.addInitScript(saveData);
  if (isAnimated) await page.clock.install({ time });
  else await page.clock.setFixedTime(time);
  return page;
}

/** After a failure, the old file stays, and the other pictures are still made. */
async function make(name: Name, browser: Browser, url: string): Promise<void> {
  const page = await openPage(browser, name === "animation");
  try {
    const course = new Course(page, url);
    const picture = await shots[name](course);
    expect(course.messages, "errors and warnings of the browser").toEqual([]);
    await writeFile(join(root, fileOf(name)), picture);
    console.log(`✓ ${fileOf(name)}, ${Math.round(picture.length / 1_000)} kB`);
  } catch (error) {
    process.exitCode = 1;
    console.error(`✗ ${fileOf(name)} was not written.`, error);
    const path = `apps/site-e2e/test-results/pictures/${name}.png`;
    await page.screenshot({ path: join(root, path) }).then(
      () => console.error(`${path} shows the page.`),
      () => console.error("The page does not respond."),
    );
  } finally {
    await page.close();
  }
}

const chosen = chosenNames(process.argv.slice(2));
const found = findBrowser();
if (!found) throw new Error("No Chromium was found: install one, or set CHROMIUM_PATH to its path.");

console.log("Reading the lessons ...");
const served = await previewCourse({ folder: join(root, "content") });
try {
  // Hinting would space the letters unevenly, and differently on each system.
  const args = [...found.args, "--font-render-hinting=none"];
  const browser = await chromium.launch({ executablePath: found.path, args });
  for (const name of chosen) await make(name, browser, served.url);
  await browser.close();
} finally {
  await served.close();
}
