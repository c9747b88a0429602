/**
 * Compares an exploration on all cores with the same one on a single core. Each search runs compiled, as in the package,
 * and in a new process. Its time includes loading the model, starting the threads and warming up.
 *
 * The ceiling is the speedup that the machine allows: it comes from one independent search on each core at once.
 * The arguments choose some of the explorations by name, and may repeat them.
 */
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { compileModule } from "@lightcone/authoring/compile-module";
import { takeTurns } from "./take-turns.ts";

const packages = join(import.meta.dirname, "../..");
const modules = {
  "run-exploration": join(packages, "cli/bench/run-exploration.ts"),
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
const turnMs = 400;
/** The team gets shorter turns, so that all searches end at about the same time. */
const teamTurn = Math.min(1, 1.2 / cores);

const names = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(explorations);
const unknown = names.find((name) => !Object.hasOwn(explorations, name));
if (unknown !== undefined) {
  console.error(`There is no exploration "${unknown}": choose ${Object.keys(explorations).join(", ")}.`);
  process.exit(2);
}

const compiled = (module: keyof typeof modules): string => compileModule(modules[module]);

for (const name of names) {
  const module = pathToFileURL(compiled(explorations[name]!)).href;
  const command = (workers: number) => [compiled("run-exploration"), module, name, String(workers)];
  const [ones, teams, rivals] = await takeTurns([
    { commands: [command(1)], turnMs },
    { commands: [command(cores)], turnMs: turnMs * teamTurn },
    { commands: Array.from({ length: cores }, () => command(1)), turnMs },
  ]);
  const [alone, team] = [ones![0]!, teams![0]!];
  if (team.result !== alone.result)
    throw new Error(`One core has ${alone.result}, but all have ${team.result}.`);
  const ceiling = rivals!.reduce((sum, { seconds }) => sum + alone.seconds / seconds, 0);
  console.log(`${name}: ${alone.result}`);
  console.log(`  ${alone.seconds.toFixed(1)} s on one core, ${team.seconds.toFixed(1)} s on ${cores}`);
  console.log(
    `  ${(alone.seconds / team.seconds).toFixed(2)} times as fast; the ceiling is ${ceiling.toFixed(2)}\n`,
  );
}
