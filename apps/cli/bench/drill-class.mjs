// @ts-check
/** A class that has answered three drills of our course. In each drill, a student gets one variant wrong and three right. */
import { readFile } from "node:fs/promises";
import { registerHooks } from "node:module";
import { basename, join } from "node:path";
import { deriveAssignedSeed } from "@lightcone/cells/exercises";
import { save } from "./generated-course.mjs";

const files = [
  "05-order/02-time-and-order/drills/logical-clocks.ts",
  "07-consistency/02-consistency-models/drills/linearizable-reads.ts",
  "09-systems/01-raft/drills/raft-logs.ts",
];

// Lessons import the published package, whose modules are packages of their own in a clone.
registerHooks({
  resolve: (name, context, next) => next(name.replace(/^lightcone\//, "@lightcone/"), context),
});

/** @param {string} file */
async function loadDrill(file) {
  const url = new URL(`../../../content/lessons/${file}`, import.meta.url);
  return {
    id: basename(file, ".ts"),
    source: await readFile(url, "utf8"),
    drill: (await import(url.href)).default,
  };
}

/** Writes the course and the receipts. Each earns 9 points. @param {string} folder @param {number} count */
export async function writeDrillClass(folder, count) {
  const drills = await Promise.all(files.map(loadDrill));
  const terms = Object.fromEntries(drills.map(({ id }) => [`all/${id}`, { points: 3, variants: 3 }]));
  const course = {
    title: "Drills",
    description: "Three drills.",
    parts: [{ title: "All", summary: "All.", lessons: [{ slug: "all", path: "all/lesson.mdx" }] }],
    assignments: [{ id: "week", title: "Week", drills: terms }],
  };
  const tags = drills.map(({ id }) => `<Drill id="${id}" title="${id}" />\n`);
  await save(join(folder, "course.json"), JSON.stringify(course));
  await save(join(folder, "all/lesson.mdx"), ["---\ntitle: All\nsummary: All.\n---\n", ...tags].join("\n"));
  for (const { id, source } of drills) await save(join(folder, `all/drills/${id}.ts`), source);
  const header = { format: "lightcone-receipt", version: 4, assignment: "week", packages: {}, answers: [] };
  for (let place = 1; place <= count; place++) {
    const student = `Student ${place}`;
    const receipt = { ...header, student, drills: drills.map((drill) => workOn(drill, student)) };
    await save(
      join(folder, `handed-in/${student}_${place}_assignsubmission_file/receipt.json`),
      JSON.stringify(receipt),
    );
  }
}

/** @param {Awaited<ReturnType<typeof loadDrill>>} loaded @param {string} student */
function workOn({ id, drill }, student) {
  const tries = [1, 2, 3, 4].map((number) => {
    const seed = deriveAssignedSeed("week", id, { student, number });
    const { fingerprint, key } = drill.variant(seed);
    const isRight = number > 1;
    return { number, student, seed, hash: "", fingerprint, answer: isRight ? key : {}, isRight };
  });
  return { lesson: "all", drill: id, tries };
}
