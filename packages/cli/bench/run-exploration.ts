/** Runs one exploration in a process of its own, for `takeTurns`. */
import { once } from "node:events";
import type * as Node from "../src/node/index.ts";

const entryPoint = "@lightcone/node"; // only the build has it
const { exploreOverCores } = (await import(entryPoint)) as typeof Node;

const [module, name, workers] = process.argv.slice(2);
process.send!("ready");
await once(process, "message");
const { distinct, generated, depth } = await exploreOverCores(
  { module: module!, name: name! },
  { workers: Number(workers) },
);
process.send!(
  `${distinct.toLocaleString("en")} states, ${generated.toLocaleString("en")} generated, depth ${depth}`,
);
