#!/usr/bin/env node
// Generates the lists of protocols from the folders of `packages/protocols`: entry points, claims and runs.
//   node packages/tools/config/bin/registries.mjs          lists the files that are out of date
//   node packages/tools/config/bin/registries.mjs --write  writes them (npm run generate)
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const packageFolder = fileURLToPath(new URL("../../../protocols", import.meta.url));

/** The protocols that have this file, in alphabetical order. */
const protocolsWith = (/** @type {string} */ folder, /** @type {string} */ file) =>
  readdirSync(join(packageFolder, folder))
    .filter((name) => existsSync(join(packageFolder, folder, name, file)))
    .sort();

/** Turns `atomic-commit` into `atomicCommit`. */
const camelCase = (/** @type {string} */ name) =>
  name.replaceAll(/-(\w)/g, (_, letter) => letter.toUpperCase());

/**
 * The text of a module that imports the same name from each protocol's evidence, and exports all by protocol.
 *
 * @param {string} what The name of the file and of its export.
 * @param {string} about A sentence for the module's header.
 * @param {readonly string[]} names
 */
export function listModule(what, about, names) {
  const key = (/** @type {string} */ name) =>
    camelCase(name) === name ? name : `"${name}": ${camelCase(name)}`;
  return [
    `/** ${about} Generated from the folders by \`npm run generate\`. */`,
    ...names.map((name) => `import { ${what} as ${camelCase(name)} } from "./${name}/${what}.ts";`),
    "",
    "export default {",
    ...names.map((name) => `  ${key(name)},`),
    "};",
    "",
  ].join("\n");
}

/**
 * The package's manifest with an entry point for each protocol.
 *
 * @param {string} manifest
 * @param {readonly string[]} names
 */
export function withEntryPoints(manifest, names) {
  const parsed = JSON.parse(manifest);
  const protocols = names.map((name) => [`./${name}`, `./src/${name}/index.ts`]);
  const others = Object.entries(parsed.exports).filter(
    ([, file]) => !/^\.\/src\/[^/]+\/index\.ts$/.test(file),
  );
  const [first = [], ...rest] = others;
  const exports = Object.fromEntries([
    first,
    ...[...rest, ...protocols].sort(([a], [b]) => (a < b ? -1 : 1)),
  ]);
  return `${JSON.stringify({ ...parsed, exports }, null, 2)}\n`;
}

/** Each generated file with the text that it should have. @returns {ReadonlyMap<string, string>} */
export function registries() {
  const manifest = join(packageFolder, "package.json");
  return new Map([
    [manifest, withEntryPoints(readFileSync(manifest, "utf8"), protocolsWith("src", "index.ts"))],
    [
      join(packageFolder, "evidence/all-claims.ts"),
      listModule("claims", "The claims about each protocol.", protocolsWith("evidence", "claims.ts")),
    ],
    [
      join(packageFolder, "evidence/all-runs.ts"),
      listModule(
        "runs",
        "The runs of each protocol that are fingerprinted.",
        protocolsWith("evidence", "runs.ts"),
      ),
    ],
  ]);
}

/** The generated files whose text is out of date. */
export const outdated = () =>
  [...registries()].filter(([path, text]) => !existsSync(path) || readFileSync(path, "utf8") !== text);

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const isWriting = process.argv.includes("--write");
  for (const [path, text] of outdated()) {
    if (isWriting) writeFileSync(path, text);
    console.log(`${path} ${isWriting ? "was updated" : "is out of date; run `npm run generate`"}`);
    if (!isWriting) process.exitCode = 1;
  }
}
