/** One reader for each course of the real site takes it from the home page to its finale. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { exercisesIn } from "../answers.ts";
import { gamesIn, solutionOf } from "../games.ts";
import { courses, lessons as chosen } from "../real-course.ts";
import { expect, test } from "./fixtures.ts";
import { lastingErrors } from "./lasting-errors.ts";
import { shortcutKey, type Tab } from "./tab.ts";

type Lesson = ReturnType<typeof withTasks>;

test.use({ hasServiceWorker: true });

for (const { id, lessons } of courses)
  test.describe(() => {
    // because LIGHTCONE_E2E_LESSONS can limit a run to other lessons
    test.skip(!chosen.some(({ slug }) => slug === lessons[0]!.slug), "The first lesson is not chosen.");
    test(`a reader takes ${id}`, ({ newReader }) => takeCourse(newReader, id, lessons.map(withTasks)));
  });

/** Adds the games and exercises in the order of the page, and the text before the extras. */
function withTasks({ slug, folder }: (typeof chosen)[number]) {
  const text = readFileSync(join(folder, "lesson.mdx"), "utf8");
  const inOrder = (ids: readonly string[]) =>
    ids.toSorted((one, other) => text.search(tagOf(one)) - text.search(tagOf(other)));
  return {
    slug,
    folder,
    games: inOrder(gamesIn(folder)),
    exercises: inOrder(exercisesIn(folder).map(({ id }) => id)),
    mainText: text.split("<Takeaways ends>")[0]!,
  };
}

const tagOf = (id: string) => new RegExp(`(?:cell id=|<Exercise id=")${id}["\\s]`);

/** The number of games or exercises that come before the extras of their lessons. */
const required = (course: readonly Lesson[], kind: "games" | "exercises"): number =>
  course.flatMap((lesson) => lesson[kind].filter((id) => tagOf(id).test(lesson.mainText))).length;

async function takeCourse(tab: Tab, id: string, course: readonly Lesson[]): Promise<void> {
  test.slow();
  await test.step("the home page unfolds a part", async () => {
    await tab.open("");
    await tab.count(".home-part[open]").toBe(0);
    await tab.click(".home-part > summary");
    await tab.pointOf(".home-part[open] .lesson-entry > a");
  });

  const entries = `[id="part:${id}"] .lesson-entry`;
  // The main button begins the first course, and the unfolded part is the second one.
  const entrance = id === courses[0]!.id ? ".begin" : `${entries} > a`;
  for (const [place, lesson] of course.entries())
    await test.step(lesson.slug, async () => {
      await follow(tab, place === 0 ? entrance : ".next-step", `/lessons/${lesson.slug}/`);
      if (place % 2 === 1) await tab.saveData(); // every second lesson has the light editor
      for (const game of lesson.games) await test.step(`win ${game}`, () => win(tab, lesson, game));
      await solveExercises(tab, lesson);
      // In the introduction, only the hidden setup cells have imports.
      if (lesson.slug !== "introduction") await test.step("unfold imports", () => unfoldImports(tab));
    });

  await test.step("the finale has everything done", async () => {
    const games = required(course, "games");
    const exercises = required(course, "exercises");
    await tab.text(".lesson-ending").toContain(`You have won ${games} of ${games} games.`);
    await tab.text(".lesson-ending").toContain(`You have solved ${exercises} of ${exercises} exercises.`);
    await tab.count(".ending-lesson [data-done=true]").toBe(games + exercises);
  });

  await test.step("the home page shows the work after a reload", async () => {
    await follow(tab, "header a[href='/']", "/");
    await leave(tab, () => tab.reload());
    await tab.count(`${entries} .lc-progress[data-done=true]`).toBe(course.length);
  });
}

/** Firefox reports this for any download through a service worker that is still under way when its page leaves. */
const cancelled = "A ServiceWorker intercepted the request and encountered an unexpected error.";

/** WebKit forgets the errors of a page that has left, so they are checked first. */
async function leave({ driver }: Tab, navigate: () => Promise<void>): Promise<void> {
  const takeErrors = async () => driver.evaluate(lastingErrors, await driver.takeErrors());
  expect(await takeErrors()).toEqual([]);
  await navigate();
  const onTheWay = await takeErrors();
  expect(onTheWay.filter((error) => !error.endsWith(cancelled))).toEqual([]);
}

/** Clicks a link to another page. */
function follow(tab: Tab, link: string, path: string): Promise<void> {
  const { driver } = tab;
  return leave(tab, async () => {
    await driver.clickAt(await tab.pointOf(link));
    // A page that is leaving answers no question.
    await expect(async () => expect(await driver.evaluate(() => location.pathname)).toBe(path)).toPass();
    await driver.evaluate(() => {});
    await tab.settle();
  });
}

async function win(tab: Tab, { folder }: Lesson, game: string): Promise<void> {
  const cell = `#cell-${game}`;
  await tab.driver.moveTo(await tab.pointOf(`${cell} .lc-scene-caption`));
  await tab.count(`${cell} .lc-scene-player[data-step]`).toBe(1);
  const caption = `${cell} .lc-scene-caption [aria-live]`;
  for (const step of solutionOf(folder, game)) {
    if (typeof step !== "string") throw new Error(`This test cannot set the inputs of ${game}.`);
    const [move = "", sent] = step.split(" @sent ");
    if (sent !== undefined) await stepUntilSent(tab, cell, sent);
    const [before] = await tab.texts(caption);
    expect(before).not.toContain("You win");
    await makeMove(tab, cell, move);
    await tab.text(caption).not.toBe(before);
    await tab.count(`${cell} .lc-scene-player[aria-busy=false]`).toBe(1);
  }
  await tab.text(caption).toContain("You win");
}

/** A sequence diagram opens with all its arrows. From the first step on, its description has only those that have been sent. */
async function stepUntilSent(tab: Tab, cell: string, message: string): Promise<void> {
  const player = `${cell} .lc-scene-player`;
  const [label, ...route] = message.split(" from ");
  const words = [`“${label}”`, ...route].join(" from ");
  const description = `${player} [aria-label^="Sequence diagram"][aria-label*="${words}"]`;
  let step = 0;
  do {
    await tab.click([`${cell} button`, "Next"]);
    await tab.count(`${player}[data-step="${++step}"]`).toBe(1);
  } while (!(await tab.isDrawn(description)));
}

/** Presses a button, or else an item in the menu of an arrow or a node in the last run. */
async function makeMove(tab: Tab, cell: string, move: string): Promise<void> {
  if ((await tab.texts(`${cell} button`)).includes(move)) return tab.click([`${cell} button`, move]);
  const [verb, ...words] = move.split(" ");
  const isMessage = verb === "Lose" || verb === "Delay";
  const label = `${isMessage ? "Message" : "Node"} ${words.join(" ")}`;
  await tab.click(`${cell} .lc-sc-panel:last-child [aria-label^="${label}"]`);
  await tab.click(["[role=menuitem]", isMessage ? `${verb} it` : move]);
}

async function solveExercises(tab: Tab, { folder, exercises }: Lesson): Promise<void> {
  for (const [solved, id] of exercises.entries())
    await test.step(`solve ${id}`, async () => {
      const exercise = `#exercise-${id}`;
      await tab.count(".lesson-ending > .ending-tasks [data-done=true]").toBe(solved);
      await openEditor(tab, exercise);
      if (solved === 0) await failWithComment(tab, exercise);
      await tab.pasteByKeys(readFileSync(join(folder, "exercises", id, "solution.ts"), "utf8"));
      await tab.click([`${exercise} button`, "Check"]);
      await tab.text(`${exercise} .lc-verdict-line`).toBe("Correct: all checks pass.");
      // Only long code moves beside its result, and Done ends that.
      if (await tab.isDrawn(`${exercise} .lc-done`)) await tab.click(`${exercise} .lc-done`);
    });
  await tab.text(".lesson-ending > .ending-tally").toContain("You have finished this lesson");
}

async function openEditor(tab: Tab, frame: string): Promise<void> {
  await tab.driver.moveTo(await tab.pointOf(`${frame} .lc-bar`));
  await tab.click(`${frame} .lc-edit`);
  await tab.count(`${frame} .lc-editor[data-ready=true]:focus-within`).toBe(1);
}

const codeIn = (frame: string) => `${frame} :is(.view-lines, .lc-light)`;

/** Types a comment above the starter code, and checks it by keyboard. */
async function failWithComment(tab: Tab, exercise: string): Promise<void> {
  await tab.driver.press(shortcutKey, "Home");
  await tab.driver.type("// my first try\n");
  await tab.text(codeIn(exercise)).toContain("// my first try");
  await tab.driver.press(shortcutKey, "Enter");
  await tab.text(`${exercise} .lc-verdict-line`).toMatch(/^Not yet/);
  await tab.pointOf(`${exercise} .lc-scene-caption`);
  await tab.count(`${exercise} svg.lc-floor`).toBeGreaterThan(0);
}

/** The reader opens the first cell in the text that has some. */
async function unfoldImports(tab: Tab): Promise<void> {
  const id = await tab.driver.evaluate(
    () => document.querySelector(".lc-cell:not([data-out-of-text]):has(.lc-imports)")!.id,
  );
  const cell = `#${id}`;
  await tab.click(`${cell} :is(summary, [data-do=code])`);
  await tab.text(`${cell} .lc-listing`).not.toMatch(/^import/);
  await openEditor(tab, cell);
  const topLine = expect.poll(() => tab.driver.evaluate(lineAtTop, `${cell} .lc-editor`));
  await topLine.toMatch(/^(?!import)./);
  await tab.click([`${cell} button`, "Show the imports"]);
  await topLine.toMatch(/^import/);
}

/** Runs in the page. Both editors keep hidden lines in their text, so the place of a line decides. */
function lineAtTop(selector: string): string {
  const editor = document.querySelector(selector)!;
  const y = editor.getBoundingClientRect().top + 20;
  const line = [...editor.querySelectorAll(".lc-light-line, .view-line")].find((each) => {
    const { top, bottom } = each.getBoundingClientRect();
    return top <= y && y < bottom;
  });
  return line?.textContent.trim() ?? "";
}
