// @ts-check
/** Compares explorations in a cell with and without `parallel`, in a real browser. The times include the start of the workers. */
import { bundleEntryPoint } from "@lightcone/sandbox/bundle";
import { readFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { openBench } from "./stage.mjs";

const name = "@lightcone/checkers";
const core = ["@lightcone/simulation", "@lightcone/simulation/parts"];
const resolveDir = fileURLToPath(new URL("..", import.meta.url));
const entryPoint = { name, code: await bundleEntryPoint({ entryPoint: name, core, resolveDir }) };

/** A model of the checkers' tests, as the code of a cell. @param {string} file */
async function model(file) {
  const url = new URL(`../../../packages/checkers/src/explore/fixtures/${file}`, import.meta.url);
  return (await readFile(url, "utf8")).replaceAll(/^export |^import type .*/gm, "");
}

const commit = await model("two-phase-commit.ts");
const election = `import { asynchronous, crashStop, systemModel } from "@lightcone/simulation";
${await model("raft-election.ts")}`;
const three = (/** @type {string} */ failures) =>
  `nodes: 3, model: systemModel({ timing: asynchronous(), ${failures} }), bounds: { ...termsUpTo(2), cuts: false },`;
const cases = [
  ["Raft election up to term 2", election, "raftElection", three("")],
  ["the same with one crash", election, "raftElection", three("failures: crashStop({ f: 1 })")],
  ["two-phase commit, 9 managers, packed", commit, "packedTwoPhaseCommit(9)", ""],
  ["two-phase commit, 8 managers, objects", commit, "twoPhaseCommit(8)", ""],
];

const { page, close } = await openBench("explore-page.ts");
for (const [title, code, subject, options] of cases) {
  const time = (/** @type {boolean} */ parallel) => {
    const source = `import { explore } from "${name}";\n${code}
      const found = explore(${subject}, { ${options} limits: { states: 2e7 }, parallel: ${parallel} });
      [found.distinct, found.generated, found.verdict.kind]`;
    return page.evaluate(({ source, entryPoint }) => globalThis.timed(source, [entryPoint]), {
      source,
      entryPoint,
    });
  };
  const [alone, together] = [await time(false), await time(true)];
  console.log(title);
  console.log(`  one worker  ${(alone.ms / 1_000).toFixed(1)} s  ${alone.text}`);
  console.log(`  all cores   ${(together.ms / 1_000).toFixed(1)} s  ${together.text}`);
  console.log(`  ${(alone.ms / together.ms).toFixed(2)} times as fast`);
  if (alone.text !== together.text) console.log("  THE RESULTS DIFFER, so the ratio means nothing.");
}
await close();
