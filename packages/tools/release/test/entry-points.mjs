// @ts-check
/** Checks the entry points of an installed package from outside. */
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { checkPackage, createPackageFromTarballData } from "@arethetypeswrong/core";
import { publint } from "publint";
import { formatMessage } from "publint/utils";
import { entryPoints, specifierOf, subpathOf } from "@lightcone/cli/entry-points";

/** @typedef {import("./terminal.mjs").Terminal} Terminal */

const names = entryPoints().map(({ name }) => name);

/** A program that imports everything, simulates a run and prints how many messages arrived. */
const program = `${names.map((name, i) => `import * as module${i} from "${specifierOf(name)}";`).join("\n")}
import { ping } from "lightcone/protocols/ping";
import { simulate, synchronous, systemModel } from "lightcone/simulation";

const model = systemModel({ timing: synchronous({ deltaMs: 50 }) });
const { metrics } = simulate(ping(), { nodes: 2, model, seed: 1, until: { timeMs: 190 } });
const count = [${names.map((_, i) => `module${i}`).join(", ")}].filter((module) => Object.keys(module).length > 0).length;
console.log(\`\${count} modules, \${metrics.delivered} messages\`);
`;

/** @param {Terminal} terminal */
export async function runProgram(terminal) {
  writeFileSync(terminal.path("use.mjs"), program);
  assert.equal(await terminal.run("node use.mjs"), `${names.length} modules, 2 messages\n`);
}

/** A service uses the global `Request` and `Response` of its project. */
const service = `import type { Service } from "lightcone/services";
export const proxy: Service = () => (request) => request.body ? fetch(request.clone()) : new Response("empty");
`;

/** Compiles the same program as TypeScript, with the strictest rules for declarations. @param {Terminal} terminal */
export async function compileProgram(terminal) {
  writeFileSync(terminal.path("use.ts"), program + service);
  await terminal.run(
    "npx tsc --ignoreConfig --module nodenext --strict --skipLibCheck false --noEmit use.ts",
  );
}

/** @param {string} installed */
export async function checkManifest(installed) {
  const { messages, pkg } = await publint({ pkgDir: installed, pack: false, level: "warning" });
  assert.deepEqual(
    messages.map((message) => formatMessage(message, pkg ?? {}, { color: false })),
    [],
  );
}

/** The package has only ES modules, so it does not matter how older systems of modules would see it. @param {string} tarball */
export async function checkTypes(tarball) {
  const entrypoints = names.map(subpathOf);
  const files = createPackageFromTarballData(readFileSync(tarball));
  // attw asks for the same folders again and again, and searches all files each time. That would take minutes.
  const exists = files.directoryExists.bind(files);
  const known = new Map();
  files.directoryExists = (path) => known.get(path) ?? known.set(path, exists(path)).get(path);
  const result = await checkPackage(files, { entrypoints });
  if (!result.types) throw new Error("The package has no types.");
  const older = ["node10", "node16-cjs"];
  const problems = result.problems.filter(
    (problem) => !("resolutionKind" in problem && older.includes(problem.resolutionKind)),
  );
  if (problems.length > 0) throw new Error(JSON.stringify(problems.slice(0, 10), null, 2));
}
