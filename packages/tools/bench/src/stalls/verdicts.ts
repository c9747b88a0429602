/** Checks right repairs in their lessons, from the click on Check to a verdict with a current figure. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { printTable } from "../table.ts";
import type { Case, Figures, Medians } from "../waits/compare-sites.ts";
import { phone, undisturbed } from "../waits/devices.ts";
import type { stopwatch as Stopwatch } from "../waits/in-page.ts";
import {
  caseOf,
  editButtonOf,
  open,
  paste,
  press,
  reachingMs,
  read,
  type Reader,
  waitMs,
} from "../waits/reader.ts";
import { profile, rest, totalCpuMs } from "./profile.ts";
import { rightAnswers } from "./right-answers.ts";

declare const stopwatch: typeof Stopwatch;

const lessonOf = {
  track: "fallacies",
  checkout: "fallacies",
  "await-transfer": "fallacies",
  "start-shop": "fallacies",
  "never-back": "quorums",
};

type Exercise = keyof typeof lessonOf;

const mainFigure = "Check to current figure, CPU";

/** Without an answer, each commit checks its own solution. */
const verdictOn = (exercise: Exercise, kind: string, answer?: string): Case =>
  caseOf(`verdict on ${exercise}, ${kind}`, undisturbed(phone), (reader) =>
    check(reader, exercise, answer ?? solutionOf(reader.root, exercise)),
  );

const simplest = verdictOn("track", "solution");
const costly = [
  verdictOn("checkout", "random key", rightAnswers.checkout),
  verdictOn("never-back", "jitter", rightAnswers["never-back"]),
  verdictOn("await-transfer", "jitter", rightAnswers["await-transfer"]),
  verdictOn("start-shop", "setInterval", rightAnswers["start-shop"]),
];

export const verdicts = [simplest, verdictOn("checkout", "solution"), ...costly];

/** Leaves out a site on which one of the cases has not been measured. */
export function printSlowestVerdicts(medians: Medians): void {
  const rows = [...medians].flatMap(([site, cases]) => {
    const cpuMsOf = ({ title }: Case) => cases.get(title)?.[mainFigure] ?? NaN;
    const multiple = Math.max(...costly.map(cpuMsOf)) / cpuMsOf(simplest);
    if (Number.isNaN(multiple)) return [];
    const [slowest] = costly.toSorted((a, b) => cpuMsOf(b) - cpuMsOf(a));
    return [[site, slowest!.title, multiple.toFixed(2)]];
  });
  printTable(["", "slowest right answer", "CPU / that of track"], rows);
}

function locateSolution(root: string, exercise: Exercise): string {
  const lessons = join(root, "content/lessons");
  const ending = join("exercises", exercise, "solution.ts");
  const file = readdirSync(lessons, { recursive: true, encoding: "utf8" }).find((path) =>
    path.endsWith(ending),
  );
  if (file === undefined) throw new Error(`There is no ${ending} in ${lessons}.`);
  return join(lessons, file);
}

function solutionOf(root: string, exercise: Exercise): string {
  return readFileSync(locateSolution(root, exercise), "utf8");
}

/** A scene may have another id in each commit. */
function sceneOf(root: string, exercise: Exercise): string {
  const lesson = readFileSync(join(locateSolution(root, exercise), "../../../lesson.mdx"), "utf8");
  return new RegExp(`<Exercise id="${exercise}".* scene="([^"]+)"`).exec(lesson)![1]!;
}

async function check(reader: Reader, id: Exercise, answer: string): Promise<Figures> {
  const { page } = reader;
  const scene = sceneOf(reader.root, id);
  const exercise = page.locator(`#exercise-${id}`);
  const button = exercise.locator(".lc-run");
  let checkMs = NaN;
  const costs = await profile(page, {
    async editing() {
      await open(reader, `lessons/${lessonOf[id]}/`);
      await read(reader, editButtonOf(exercise));
      await press(reader, editButtonOf(exercise));
      await paste(reader, answer);
      await button.scrollIntoViewIfNeeded();
      await rest(page, reachingMs);
      await exercise.evaluate((element, cell) => stopwatch.expectVerdict(element, cell), scene);
    },
    async check() {
      await press(reader, button);
      checkMs = await waitMs(page);
    },
    aftermath: () => rest(page),
  });
  if ((await exercise.locator(".lc-verdict-line.lc-passed").count()) === 0)
    throw new Error(`The answer does not pass. ${await exercise.locator(".lc-verdict-box").textContent()}`);
  return {
    [mainFigure]: costs.check.cpuMs,
    "Check to current figure, wait": checkMs,
    "whole visit, CPU": totalCpuMs(costs),
  };
}
