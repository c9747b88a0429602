// @ts-check
/** Copies the compiled site, this course and the templates into the package. */
import { existsSync, readdirSync } from "node:fs";
import { cp, readFile, writeFile } from "node:fs/promises";
import { join, relative, sep } from "node:path";
import { compiled } from "@lightcone/site-builder/folders";
import { made, root } from "./places.mjs";

/**
 * Packages of the compiled site that its server does not need. It finds esbuild in the folder of the compiled modules. The other ones
 * shrink pictures.
 */
const unneeded = ["esbuild", "@esbuild", "sharp", "@img"];

/** An installed package must not change, and a copy that is made again is smaller than a compressed one that is shipped. */
const isCompressed = (/** @type {string} */ path) => /\.(br|gz)$/.test(path);

/**
 * Copies the compiled site. npm leaves out symbolic links, so each is replaced by a copy of the folder that it names. A link to a
 * folder that does not exist is for the browser, which has its own copy.
 */
export async function copySite() {
  const left = new Set(unneeded.map((name) => join(compiled.root, "node_modules", name)));
  await cp(compiled.root, made.site, {
    recursive: true,
    dereference: true,
    filter: (path) => existsSync(path) && !left.has(path) && !isCompressed(path),
  });
  await cp(compiled.files, join(made.site, "cells"), {
    recursive: true,
    filter: (path) => !isCompressed(path),
  });
  const server = join(made.site, relative(compiled.root, compiled.server));
  await forgetBuilder(join(server, "server.js"));
  await writeFile(join(server, "package.json"), '{ "type": "module" }\n'); // its exports name files of this repository
  await forgetBuilder(join(server, ".next/required-server-files.json"));
}

/** Replaces the folder in which the site was compiled. Nothing reads it there. @param {string} file */
async function forgetBuilder(file) {
  const folder = JSON.stringify(root.replace(/[\\/]$/, "")).slice(1, -1);
  await writeFile(file, (await readFile(file, "utf8")).replaceAll(folder, "/lightcone"));
}

/** Copies this course without its tests and tools. Its library is the standard one. */
export async function copyCourse() {
  const content = join(root, "content");
  const skipped = /^(\..*|node_modules|out|README\.md|library\.ts|(package|tsconfig)\..*|.*\.config\..*)$/;
  for (const name of readdirSync(content).filter((file) => !skipped.test(file)))
    await cp(join(content, name), join(made.course, name), { recursive: true, filter: isContent });
}

/** Copies the files of new courses, lessons and exercises. */
export const copyTemplate = () => cp(join(root, "packages/cli/template"), made.template, { recursive: true });

/** Tests of lessons stay in the repository. @param {string} path */
const isContent = (path) => !path.split(sep).at(-1)?.includes(".test.");
