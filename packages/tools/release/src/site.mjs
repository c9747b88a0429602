// @ts-check
/** Copies the compiled site, this course and the templates into the package. */
import { existsSync, readdirSync } from "node:fs";
import { cp, glob, readFile, writeFile } from "node:fs/promises";
import { join, relative, sep } from "node:path";
import { compiled } from "@lightcone/site-builder/folders";
import { compressGrammars } from "./compress-grammars.mjs";
import { emptyForbiddenGrammars } from "./grammars.mjs";
import { made, root } from "./places.mjs";
import { pruneNext } from "./prune-next.mjs";
import {
  bundleExternals,
  bundleShiki,
  minifyChunks,
  shrinkNext,
  unneededPackages,
} from "./server-packages.mjs";

/** Files of the compiled site that neither its server nor a browser loads, each with the reason. */
const unused = [
  // An installed package must not change, and a copy that is made again is smaller than a compressed one that is shipped.
  /\.(?:br|gz)$/,
  // Next has used these lists to collect the files of the server.
  /\.nft\.json$/,
  // Next has merged these manifests of single routes into those of the whole site.
  /\/(?:page|route)\/(?:app-paths|build|next-font|server-reference)-manifest\.json$/,
  // Every browser that can show the site takes the first format of a font, WOFF2.
  /\/KaTeX_[^/]+\.(?:ttf|woff)$/,
  // Only the compiler unpacks downloads, and reads the metrics for `next/font`.
  /\/next\/dist\/compiled\/tar$/,
  /\/next\/dist\/server\/(?:capsize-font-metrics\.json|font-utils\.js)$/,
  // The site has no middleware and no route for the edge runtime, and Node draws the pictures for link previews.
  /\/next\/dist\/compiled\/(?:edge-runtime|@vercel\/og\/(?:index\.edge\.js|yoga\.wasm))$/,
  // The server runs only in production, so it needs no hot reloading, tools for editors, telemetry or proxy for tests.
  /\/next\/dist\/server\/dev\/(?!hot-reloader-types|node-stack-frames)[^/]+\.js$/,
  /\/next\/dist\/(?:server\/typescript|compiled\/(?:watchpack|conf|@mswjs))$/,
  /\/react\/cjs\/[^/]+\.development\.js$/,
  // Pages and routes run with the bundles in `compiled/next-server`, which have their own copies of these modules.
  /\/next\/dist\/server\/route-modules\/app-(?:page|route)$/,
  /\/next\/dist\/server\/(?:app-render\/app-render|use-cache\/use-cache-wrapper)\.js$/,
  // The bundle that replaces the parser's entry contains these modules.
  /\/bibtex-parser-[^/]+\/dist\/esm\/(?!index\.js$)/,
  // Our highlighter has its own themes and the JavaScript engine. Shiki would import these on demand.
  /\/@shikijs\/(?:themes|engine-oniguruma\/dist\/wasm-inlined\.mjs)$/,
];

const isUsed = (/** @type {string} */ path) => !unused.some((name) => name.test(path.replaceAll(sep, "/")));

/**
 * Copies the compiled site. npm leaves out symbolic links, so each is replaced by a copy of the folder that it names. A link to a
 * folder that does not exist is for the browser, which has its own copy.
 * @returns {Promise<string[]>} The sources of the third-party code that it has bundled, from the root of the workspace.
 */
export async function copySite() {
  const left = unneededPackages(join(compiled.root, "node_modules"));
  await cp(compiled.root, made.site, {
    recursive: true,
    dereference: true,
    filter: (path) => existsSync(path) && !left.has(path) && isUsed(path),
  });
  await cp(compiled.files, join(made.site, "cells"), { recursive: true, filter: isUsed });
  const modules = join(made.site, "node_modules");
  const server = join(made.site, relative(compiled.root, compiled.server));
  pruneNext(modules, server);
  await shrinkNext(modules);
  const grammars = join(modules, "@shikijs/langs/dist");
  await emptyForbiddenGrammars(grammars);
  await compressGrammars(grammars);
  await minifyChunks(join(server, ".next/server/chunks"));
  await forgetBuilder(join(server, "server.js"));
  await writeFile(join(server, "package.json"), '{ "type": "module" }\n'); // its exports name files of this repository
  await forgetBuilder(join(server, ".next/required-server-files.json"));
  return [...(await bundleExternals(join(server, ".next/node_modules"))), ...(await bundleShiki(modules))];
}

/** Replaces the folder in which the site was compiled. Nothing reads it there. @param {string} file */
async function forgetBuilder(file) {
  const folder = JSON.stringify(root.replace(/[\\/]$/, "")).slice(1, -1);
  await writeFile(file, (await readFile(file, "utf8")).replaceAll(folder, "/lightcone"));
}

/** Copies this course without its tests and tools. Its library is the standard one. */
export async function copyCourse() {
  const content = join(root, "content");
  const skipped =
    /^(\..*|node_modules|out|test|README\.md|library\.ts|(package|tsconfig)\..*|.*\.config\..*)$/;
  for (const name of readdirSync(content).filter((file) => !skipped.test(file)))
    await cp(join(content, name), join(made.course, name), { recursive: true });
  await compactRecordings(made.course);
}

/** Removes the indentation, which is 40% of a recording. Its checksum ignores the layout. @param {string} course */
async function compactRecordings(course) {
  for await (const path of glob("**/recorded/**/*.json", { cwd: course })) {
    const file = join(course, path);
    const recording = JSON.parse(await readFile(file, "utf8"));
    await writeFile(file, `${JSON.stringify(recording)}\n`);
  }
}

/** Copies the files of new courses, lessons and exercises. */
export const copyTemplate = () => cp(join(root, "apps/cli/template"), made.template, { recursive: true });
