/**
 * Compares an exploration on all cores with the same one on a single core. Each search runs compiled, as in the package,
 * and in a new process. Its time includes loading the model, starting the threads and warming up.
 *
 * The ceiling is the speedup that the machine allows: it comes from one independent search on each core at once.
 * The arguments choose some of the explorations by name, and may repeat them.
 */
import { execFile } from "node:child_process";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { currentCopy } from "../src/compiled/copy.mjs";

const packages = join(import.meta.dirname, "../..");
const modules = {
  "time-exploration": join(packages, "authoring/bench/time-exploration.ts"),
  "explorer-thread": join(packages, "authoring/src/execute/explorer-thread.ts"),
  "five-servers": join(packages, "protocols/bench/five-servers.ts"),
  "long-explorations": join(packages, "checkers/bench/long-explorations.ts"),
};
const explorations: Readonly<Record<string, keyof typeof modules>> = {
  raft: "five-servers",
  election: "long-explorations",
  packed: "long-explorations",
  objects: "long-explorations",
};
const cores = availableParallelism();

const names = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(explorations);
const unknown = names.find((name) => !Object.hasOwn(explorations, name));
if (unknown !== undefined) {
  console.error(`There is no exploration "${unknown}": choose ${Object.keys(explorations).join(", ")}.`);
  process.exit(2);
}

const cache = join(packages, "../node_modules/.cache/lightcone/course");
const copy = await currentCopy({ modules, doors: {}, external: [], rules: [] }, cache);
if (copy === null) throw new Error("The explorations cannot be compiled.");
const compiled = (module: keyof typeof modules): string => join(copy, `${module}.mjs`);

async function time(name: string, workers: number): Promise<{ seconds: number; counts: string }> {
  const module = pathToFileURL(compiled(explorations[name]!)).href;
  const args = [compiled("time-exploration"), module, name, String(workers)];
  const { stdout } = await promisify(execFile)(process.execPath, args);
  return JSON.parse(stdout) as { seconds: number; counts: string };
}

for (const name of names) {
  const alone = await time(name, 1);
  const team = await time(name, cores);
  const rivals = await Promise.all(Array.from({ length: cores }, () => time(name, 1)));
  if (team.counts !== alone.counts)
    throw new Error(`One core has ${alone.counts}, but all have ${team.counts}.`);
  const ceiling = rivals.reduce((sum, { seconds }) => sum + alone.seconds / seconds, 0);
  console.log(`${name}: ${alone.counts}`);
  console.log(`  ${alone.seconds.toFixed(1)} s on one core, ${team.seconds.toFixed(1)} s on ${cores}`);
  console.log(
    `  ${(alone.seconds / team.seconds).toFixed(2)} times as fast; the ceiling is ${ceiling.toFixed(2)}\n`,
  );
}
