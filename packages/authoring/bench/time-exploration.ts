/** Runs one exploration in a process of its own, and prints its time and counts as JSON. */
import { exploreOverCores } from "../src/execute/explore-over-cores.ts";

const [module, name, workers] = process.argv.slice(2);
const startMs = performance.now();
const { distinct, generated, depth } = await exploreOverCores(
  { module: module!, name: name! },
  { workers: Number(workers) },
);
const counts = `${distinct.toLocaleString("en")} states, ${generated.toLocaleString("en")} generated, depth ${depth}`;
console.log(JSON.stringify({ seconds: (performance.now() - startMs) / 1_000, counts }));
