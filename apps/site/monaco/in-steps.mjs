// @ts-check
/**
 * Monaco's modules take a long time to evaluate, and the reader is typing by then. So the site gets them as one asynchronous
 * function that can wait between two modules.
 */
import { transform } from "esbuild";
import { readFile } from "node:fs/promises";

/** Few modules take more than a millisecond, and each `await` makes the script longer. */
const modulesPerStep = 10;

/** esbuild writes the path of each module above its code. */
const startOfModule = /^\/\/ .*node_modules\/monaco-editor\/.*\.js$/gm;

const listOfExports = /^export \{([^}]*)\};$/m;

/**
 * @param {string} bundle An ES module from esbuild, not minified, and made with `staticImports`.
 * @returns {Promise<string>} A minified module with `evaluate(nextStep)`, which resolves to the exports of the bundle.
 */
export async function inSteps(bundle) {
  let modules = 0;
  const body = bundle
    .replace(startOfModule, () => (++modules % modulesPerStep === 0 ? "await __nextStep();" : ""))
    .replace(listOfExports, (_, names) => `return {${names.replace(/(\S+) as (\w+)/g, "$2: $1")}};`);
  if (modules < modulesPerStep || bundle.includes("__esm("))
    throw new Error("Monaco's bundle is not a flat list of modules. Adapt apps/site/monaco/in-steps.mjs.");
  // The parentheses tell browsers to compile the function with the script, outside of the page's thread.
  const source = `export const evaluate = (async function (__nextStep) {\n${body}\n});`;
  return (await transform(source, { minify: true, target: "es2022" })).code;
}

/**
 * Makes the dynamic imports of Monaco's languages static. Otherwise esbuild wraps every module that they reach in a function,
 * which cannot wait, and which the page's thread has to compile.
 * @param {import("esbuild").PluginBuild} bundler
 */
export function staticImports(bundler) {
  bundler.onLoad({ filter: /typescript[\\/]register\.js$/ }, async ({ path }) => {
    const source = await readFile(path, "utf8");
    const [call, name] = /\bimport\(('.+?')\)/.exec(source) ?? [];
    if (call === undefined) return undefined;
    return {
      contents: `${source.replace(call, "Promise.resolve(imported)")}\nimport * as imported from ${name};`,
    };
  });
}
