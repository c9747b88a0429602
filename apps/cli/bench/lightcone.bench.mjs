// @ts-check
/** Measures an installed `lightcone` command on generated courses. The exit status is 1 if a figure misses its limit. */
import { existsSync } from "node:fs";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { lessonFile, lessonText, writeClass, writeCourse } from "./generated-course.mjs";
import { measureCommand } from "./measure-command.mjs";
import { measureDev } from "./measure-dev.mjs";

const allParts = ["check", "word", "build", "dev", "grade", "drills"];
const usage = `node apps/cli/bench/lightcone.bench.mjs PATH_OF_LIGHTCONE [OPTIONS]

  --parts ${allParts.join()}   all parts except the last two first measure \`record\`
  --lessons 30,300                            the sizes of the courses; each lesson has ten cells
  --receipts 300
  --keep                                      keeps the courses, and prints their folder`;

function readArguments() {
  try {
    const { values, positionals } = parseArgs({
      allowPositionals: true,
      options: {
        parts: { type: "string", default: allParts.join() },
        lessons: { type: "string", default: "30,300" },
        receipts: { type: "string", default: "300" },
        keep: { type: "boolean", default: false },
      },
    });
    const [path = ""] = positionals;
    const parts = values.parts.split(",");
    const sizes = [...new Set(values.lessons.split(",").map(Number))].sort((a, b) => a - b);
    const receipts = Number(values.receipts);
    if (!existsSync(path))
      throw new Error("Name the file of the command, such as node_modules/.bin/lightcone.");
    if (!parts.every((part) => allParts.includes(part))) throw new Error("One of the parts is unknown.");
    if (![...sizes, receipts].every((count) => Number.isInteger(count) && count > 0))
      throw new Error("Lessons and receipts need positive whole numbers.");
    const command = path.endsWith(".mjs") ? [process.execPath, resolve(path)] : [resolve(path)];
    return { command, parts, sizes, receipts, keep: values.keep };
  } catch (error) {
    console.error(`${/** @type {Error} */ (error).message}\n\n${usage}`);
    return process.exit(2);
  }
}

const { command, parts, sizes, receipts, keep } = readArguments();
const mostMegabytes = 2000;

/** @param {string} name @param {import("./measure-command.mjs").Cost} cost */
function report(name, { seconds, cpuSeconds, megabytes = 0 }, mostSeconds = Infinity) {
  const isMet = seconds < mostSeconds && megabytes < mostMegabytes;
  if (!isMet) process.exitCode = 1;
  const limit = mostSeconds === Infinity ? "" : `limit ${mostSeconds.toFixed(0)} s`;
  const used = cpuSeconds === undefined ? "" : `${cpuSeconds.toFixed(1)} CPU s, ${megabytes.toFixed(0)} MB`;
  console.log(
    `${isMet ? "✓" : "✗"} ${name.padEnd(30)}${seconds.toFixed(2).padStart(8)} s  ${limit.padEnd(14)}${used}`,
  );
}

/** The seconds of each command for one lesson of the smallest course. @type {Map<string, number>} */
const perLesson = new Map();

/** @param {string} folder @param {number} size */
async function measureCourse(folder, size) {
  /** The time is linear if a lesson takes at most a quarter longer than in the smallest course. @param {string[]} args */
  const scaling = async (...args) => {
    const name = args.join(" ");
    const cost = await measureCommand([...command, ...args], folder);
    report(name, cost, 1.25 * size * (perLesson.get(name) ?? Infinity));
    if (!perLesson.has(name)) perLesson.set(name, cost.seconds / size);
  };
  console.log(`\n${size} lessons, ${10 * size} cells`);
  await writeCourse(folder, size);
  await scaling("record");
  if (parts.includes("check")) {
    await rm(join(folder, "node_modules/.cache"), { recursive: true, force: true }); // as in a fresh clone
    await scaling("check");
  }
  if (parts.includes("word")) {
    if (!parts.includes("check")) await measureCommand([...command, "check"], folder);
    await writeFile(join(folder, lessonFile(1)), lessonText(1, "second"));
    report("check after one changed word", await measureCommand([...command, "check"], folder), 2);
  }
  if (parts.includes("build")) await scaling("build");
  if (parts.includes("dev")) {
    const { firstPage, savedLesson, freshOutputs } = await measureDev(command, folder);
    report("dev: first page", { seconds: firstPage }, 10);
    report("dev: saved lesson", { seconds: savedLesson }, 1);
    report("dev: fresh outputs", { seconds: freshOutputs }, 3);
  }
}

/** @param {string} folder */
async function measureClass(folder) {
  await writeCourse(folder, 1);
  const expected = await writeClass(folder, receipts);
  const grade = [
    ...command,
    ..."grade handed-in --gradebook export.csv --column Laps --feedback pages".split(" "),
  ];
  for (const name of [`grade ${receipts} receipts`, "grade them again"]) {
    report(name, await measureCommand(grade, folder, 1), Math.max(60, 0.3 * receipts));
    if ((await readFile(join(folder, "export-graded.csv"), "utf8")) !== expected)
      throw new Error("The marks are wrong.");
  }
}

/** @param {string} folder */
async function measureDrills(folder) {
  const { writeDrillClass } = await import("./drill-class.mjs");
  await writeDrillClass(folder, receipts);
  const grade = [...command, "grade", "handed-in", "--marks", "marks.csv"];
  report(`${receipts} receipts with drills`, await measureCommand(grade, folder));
  if ((await readFile(join(folder, "marks.csv"), "utf8")).match(/,9,9,\r/g)?.length !== receipts)
    throw new Error("The marks are wrong.");
  report("again, with feedback", await measureCommand([...grade, "--feedback", "pages.zip"], folder));
}

const root = await mkdtemp(join(tmpdir(), "lightcone-bench-"));
try {
  if (parts.includes("grade")) await measureClass(join(root, "class"));
  if (parts.includes("drills")) await measureDrills(join(root, "drills"));
  if (parts.some((part) => part !== "grade" && part !== "drills"))
    for (const size of sizes) await measureCourse(join(root, String(size)), size);
} finally {
  if (keep) console.log(`\nThe courses are in ${root}.`);
  else await rm(root, { recursive: true });
}
