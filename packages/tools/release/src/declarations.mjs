// @ts-check
/** Writes the type declarations of the package, and the sources to which they lead in an editor. */
import { execFileSync } from "node:child_process";
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { createRequire } from "node:module";
import { dirname, join, posix, relative, sep } from "node:path";
import { declarationsOf, entryPoints, modulesOf } from "@lightcone/cli/entry-points";
import { commandLayers } from "@lightcone/cli/sources";
import { made, root } from "./places.mjs";

const require = createRequire(import.meta.url);

/** @type {typeof import("typescript")} */
const ts = require("typescript");

/** The compiler writes here. The package gets only the declarations that an entry point needs. */
const drafts = join(root, "node_modules/.cache/lightcone");

/**
 * Declarations in place of the compiler's. Those of the parser of lessons and of the site builder need third-party types, which
 * nobody wants to install for the sake of one property.
 * @type {Readonly<Record<string, string>>}
 */
const replaced = {
  "apps/cli/src/site/site.ts": `/** The site builder, which only the commands use. */
export type Site = object;
`,
  "packages/mdx/src/model/tree.ts": `/** The syntax tree of a lesson's text, in the format "mdast". */
export type Tree = { readonly type: "root"; readonly children: readonly { readonly type: string }[] };
`,
};

/** Writes the declarations of the package, with the sources to which they lead. */
export function buildDeclarations() {
  for (const { source, text, map } of compileDeclarations({ declarationMap: true })) {
    const place = placeOf(made.types, declarationsOf(source));
    if (map === null) {
      writeFileSync(place, text);
      continue;
    }
    const copy = placeOf(made.sources, source);
    copyFileSync(join(root, source), copy);
    const sources = [relative(dirname(place), copy).split(sep).join("/")];
    // Maps in files of their own would be a tenth of all files that npm unpacks.
    const inline = Buffer.from(JSON.stringify({ ...JSON.parse(map), sources })).toString("base64");
    writeFileSync(
      place,
      text.replace(
        /(?<=^\/\/# sourceMappingURL=).*/m,
        `data:application/json;charset=utf-8;base64,${inline}`,
      ),
    );
  }
}

/** Writes the same declarations into another folder, without comments and sources. @param {string} folder */
export function writeBareDeclarations(folder) {
  for (const { source, text } of compileDeclarations({ removeComments: true }))
    writeFileSync(placeOf(folder, declarationsOf(source)), text);
}

/**
 * The declarations of all entry points, and of the modules that they import.
 * @param {object} options More options of the compiler.
 * @returns {Generator<{ source: string, text: string, map: string | null }>}
 */
function* compileDeclarations(options) {
  const modules = new Map(
    commandLayers()
      .flatMap(modulesOf)
      .map(({ name, source }) => [`@lightcone/${name}`, source]),
  );
  // The types of the site builder need third-party ones.
  const importable = new Map([...modules].filter(([name]) => !name.startsWith("@lightcone/site-builder")));
  const waiting = new Set(entryPoints().map(({ source }) => source));
  mkdirSync(drafts, { recursive: true });
  const draft = mkdtempSync(join(drafts, "declarations-"));
  try {
    compile({ sources: [...waiting], modules, draft, options });
    for (const source of waiting) {
      const file = join(draft, declarationsOf(source));
      const declared = replaced[source] ?? readFileSync(file, "utf8");
      const { text, imports } = withRelativeImports(declared, source, importable);
      for (const found of imports) waiting.add(found);
      const hasMap = !(source in replaced) && existsSync(`${file}.map`);
      yield { source, text, map: hasMap ? readFileSync(`${file}.map`, "utf8") : null };
    }
  } finally {
    rmSync(draft, { recursive: true });
  }
}

/**
 * Compiles the sources, and all others that they import, into the folder `draft`.
 * @param {{ sources: readonly string[], modules: ReadonlyMap<string, string>, draft: string, options: object }} job
 */
function compile({ sources, modules, draft, options }) {
  const compiler = join(dirname(require.resolve("typescript-native/package.json")), "bin/tsc");
  const settings = join(draft, "tsconfig.json");
  const compilerOptions = {
    noEmit: false,
    emitDeclarationOnly: true,
    declaration: true,
    noCheck: true, // the target `typecheck` has checked them
    singleThreaded: true, // a parallel run can omit a file without an error
    stripInternal: true,
    allowJs: true,
    rootDir: root,
    outDir: draft,
    typeRoots: [join(root, "node_modules/@types")],
    // Sources that are found through `node_modules` would count as third-party, and get no declarations.
    paths: Object.fromEntries([...modules].map(([name, source]) => [name, [join(root, source)]])),
    ...options,
  };
  const files = sources.map((source) => join(root, source));
  const preset = join(root, "packages/tools/config/tsconfig/node.json");
  writeFileSync(settings, JSON.stringify({ extends: preset, compilerOptions, files }));
  execFileSync(process.execPath, [compiler, "-p", settings], { stdio: "inherit" });
}

/** The path in a folder of the package. Creates its parent. @param {string} folder @param {string} path */
function placeOf(folder, path) {
  const place = join(folder, path);
  mkdirSync(dirname(place), { recursive: true });
  return place;
}

/**
 * Declarations whose imports work outside of this repository: `./meter.ts` becomes `./meter.js`, and the name of one of our packages
 * becomes a relative path. `imports` are the sources of the imported modules.
 * @param {string} text
 * @param {string} source The module's source, from the root of the workspace.
 * @param {ReadonlyMap<string, string>} modules The source of each workspace module, by its name in this repository.
 */
export function withRelativeImports(text, source, modules) {
  /** @type {string[]} */
  const imports = [];
  let changed = text;
  for (const { fileName, pos } of ts.preProcessFile(text, true, true).importedFiles.toReversed()) {
    const target = fileName.startsWith(".")
      ? posix.join(posix.dirname(source), fileName)
      : modules.get(fileName);
    if (target === undefined && !/^(?:node:|typescript$)/.test(fileName))
      throw new Error(`The types of ${source} need ${fileName}, which the package has no types for.`);
    if (target === undefined) continue;
    imports.push(target);
    const path = posix.relative(posix.dirname(source), target).replace(/\.ts$/, ".js");
    const end = pos + fileName.length + 2; // with the quotes
    changed = `${changed.slice(0, pos)}"${path.startsWith(".") ? path : `./${path}`}"${changed.slice(end)}`;
  }
  return { text: changed, imports };
}
