/**
 * Compares an exploration on all cores with the same one on a single core. The times include the start of the threads.
 * The arguments choose some of the explorations by name, and may repeat them.
 */
import { availableParallelism } from "node:os";
import { exploreOverCores } from "../src/execute/explore-over-cores.ts";

const ofCheckers = new URL("../../checkers/bench/long-explorations.ts", import.meta.url).href;
const modules: Readonly<Record<string, string>> = {
  raft: new URL("../../protocols/bench/five-servers.ts", import.meta.url).href,
  election: ofCheckers,
  packed: ofCheckers,
  objects: ofCheckers,
};
const cores = availableParallelism();

async function seconds(name: string, workers: number): Promise<number> {
  const startMs = performance.now();
  const { distinct, generated, depth } = await exploreOverCores(
    { module: modules[name]!, name },
    { workers },
  );
  const taken = (performance.now() - startMs) / 1_000;
  const counts = `${distinct.toLocaleString("en")} states, ${generated.toLocaleString("en")} generated, depth ${depth}`;
  console.log(`${name} with ${workers} of ${cores} cores: ${taken.toFixed(1)} s, ${counts}`);
  return taken;
}

for (const name of process.argv.length > 2 ? process.argv.slice(2) : Object.keys(modules)) {
  if (!Object.hasOwn(modules, name)) {
    console.error(`There is no exploration "${name}": choose ${Object.keys(modules).join(", ")}.`);
    process.exit(2);
  }
  const alone = await seconds(name, 1);
  console.log(`${name}: ${(alone / (await seconds(name, cores))).toFixed(2)} times as fast\n`);
}
