// @ts-check
import { createHash } from "node:crypto";
import { readFile, mkdir, writeFile } from "node:fs/promises";
import { dirname, extname, join, resolve } from "node:path";
import { build, transform, version } from "esbuild";

/** Third-party packages with many files that every thread loads. They would make the start of a thread 50% longer. */
const scattered = ["sucrase"];

/**
 * Compiles modules of this workspace to JavaScript for Node. Code that several modules import is compiled once, into files that they
 * share. Third-party packages are not compiled, except for the scattered ones. The copy also has `codes.json`; see `Codes`.
 *
 * @param {Pick<import("./plan.mjs").Plan, "modules" | "doors" | "external">} plan
 * @param {string} outDir
 * @param {readonly string[]} earlier The folders of earlier copies, which have the hashes of unchanged files.
 * @returns {Promise<Map<string, Buffer>>} The contents of all compiled files, by their paths.
 */
export async function compile({ modules, doors, external }, outDir, earlier = []) {
  /** @type {Map<string, Buffer>} */
  const contents = new Map();
  const { metafile } = await build({
    entryPoints: modules,
    external: [...external],
    outdir: outDir,
    outExtension: { ".js": ".mjs" },
    bundle: true,
    splitting: true,
    format: "esm",
    platform: "node",
    target: "node20.19",
    tsconfigRaw: {}, // the same for all packages, so that the copy depends on no configuration files
    metafile: true,
    logLevel: "silent",
    plugins: [{ name: "remember", setup: (bundle) => remember(bundle, contents) }],
  });
  refuseInexactImports(metafile);
  const sources = Object.values(modules);
  const claims = [...contents.keys()].filter((path) => /[\\/]claims?\.ts$/.test(path));
  const texts = await codesOfTexts(contents, earlier);
  await writeFile(join(outDir, "texts.json"), JSON.stringify(Object.fromEntries(texts.values())));
  const hashes = new Map([...texts].map(([path, [, code]]) => [path, code]));
  const codes = codesBehind(metafile, hashes, [...sources, ...claims]);
  const places = Object.entries(modules).map(([place, path]) => [place, codes.get(path)]);
  const named = Object.fromEntries([...places, ...claims.map((path) => [path, codes.get(path)])]);
  await writeFile(join(outDir, "codes.json"), JSON.stringify(named));
  for (const [name, exports] of Object.entries(doors)) {
    const manifest = join(outDir, "node_modules", name, "package.json");
    await mkdir(dirname(manifest), { recursive: true });
    await writeFile(manifest, JSON.stringify({ name, type: "module", exports }));
  }
  for (const name of scattered)
    if (external.includes(name)) await gather(name, join(outDir, "node_modules", name));
  return contents;
}

/**
 * Puts a third-party package into the copy as one file. The modules of the copy find it there first.
 *
 * @param {string} name
 * @param {string} folder
 */
async function gather(name, folder) {
  await build({
    stdin: { contents: `export * from "${name}";`, resolveDir: import.meta.dirname },
    mainFields: ["module", "main"], // only ES modules have named exports
    outfile: join(folder, "index.mjs"),
    bundle: true,
    format: "esm",
    platform: "node",
    logLevel: "silent",
  });
  await writeFile(join(folder, "package.json"), JSON.stringify({ name, exports: "./index.mjs" }));
}

/**
 * Reads the sources for esbuild and keeps them, so that the compiled text is known even if a file is saved in the meantime.
 *
 * @param {import("esbuild").PluginBuild} bundle
 * @param {Map<string, Buffer>} contents
 */
function remember(bundle, contents) {
  bundle.onLoad({ filter: /\.(ts|tsx|mjs|json)$/ }, async ({ path }) => {
    const text = await readFile(path);
    contents.set(path, text);
    return { contents: text, loader: loaderOf(path) };
  });
}

/**
 * Two hashes for each file: one of its text, and one of its code without comments and types.
 *
 * @param {ReadonlyMap<string, Buffer>} contents
 * @param {readonly string[]} earlier
 * @returns {Promise<Map<string, readonly [text: string, code: string]>>} By the paths.
 */
async function codesOfTexts(contents, earlier) {
  const files = earlier.map((folder) => readFile(join(folder, "texts.json"), "utf8").catch(() => "{}"));
  /** @type {Readonly<Record<string, string>>} */
  const known = Object.assign({}, ...(await Promise.all(files)).map((file) => JSON.parse(file)));
  const read = [...contents].map(async ([path, content]) => {
    const loader = loaderOf(path);
    const text = createHash("sha1").update(`${version} ${loader} `).update(content).digest("base64url");
    if (known[text] !== undefined) return /** @type {const} */ ([path, [text, known[text]]]);
    const { code } = await transform(String(content), { loader, minifyWhitespace: true });
    return /** @type {const} */ ([path, [text, createHash("sha1").update(code).digest("base64url")]]);
  });
  return new Map(await Promise.all(read));
}

/**
 * @param {import("esbuild").Metafile} metafile
 * @param {ReadonlyMap<string, string>} hashes The hash of the code in each file.
 * @param {readonly string[]} modules
 * @returns {Map<string, string>}
 */
function codesBehind({ inputs }, hashes, modules) {
  /** @type {Map<string, readonly string[]>} */
  const imports = new Map();
  for (const [path, { imports: found }] of Object.entries(inputs)) {
    const own = found.filter(({ external }) => !external);
    imports.set(
      resolve(path),
      own.map(({ path: to }) => resolve(to)),
    );
  }
  return new Map(
    modules.map((module) => {
      const reached = new Set([module]);
      for (const path of reached) for (const next of imports.get(path) ?? []) reached.add(next);
      const all = [...reached].map((path) => hashes.get(path)).sort(); // without paths, which differ between machines
      return [module, createHash("sha256").update(all.join("\n")).digest("base64url").slice(0, 22)];
    }),
  );
}

/**
 * Each import must be the exact name of a file. Otherwise, a new file could take the place of the imported one, and the copy would
 * be out of date without any sign of it.
 *
 * @param {import("esbuild").Metafile} metafile
 */
function refuseInexactImports({ inputs }) {
  for (const [path, { imports }] of Object.entries(inputs)) {
    if (path.includes("node_modules/")) throw new Error(`${path} is a third-party source.`);
    for (const { path: found, original = "", external } of imports) {
      if (external || !original.startsWith(".")) continue;
      if (resolve(dirname(path), original) !== resolve(found))
        throw new Error(`${path} imports "${original}", which is not the name of a file.`);
    }
  }
}

/** @param {string} path @returns {import("esbuild").Loader} */
function loaderOf(path) {
  return /** @type {import("esbuild").Loader} */ (extname(path).slice(1).replace("mjs", "js"));
}
