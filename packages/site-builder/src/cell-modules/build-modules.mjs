#!/usr/bin/env node
// @ts-check
/**
 * Builds what a page loads for each entry point that a cell imports: the code for the sandbox, and the sources for the editor.
 * `doors.json` has their addresses; at first a page needs only this file.
 */
import { bundleDoor } from "@lightcone/sandbox/bundle";
import { build } from "esbuild";
import { createHash } from "node:crypto";
import { mkdir, writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { dirname, join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { exportsOf, programOf } from "./module-exports.mjs";
import { sourcesOf } from "./module-sources.mjs";
import { provided } from "./provided.mjs";
import { storedReferenceOf } from "../reference/stored-reference.mjs";
import { site } from "../folders.mjs";

const { resolve: locate } = createRequire(import.meta.url);

/** The modules that the sandbox's worker already contains; see `sandbox/worker.ts`. */
const core = ["@lightcone/simulation", "@lightcone/simulation/parts"];

/**
 * Writes `doors.json` and, beside it, `doors/` and the data of the API reference.
 * @param {{ outDir: string, dev?: boolean }} options `dev`: readable code instead of minified code
 */
export async function buildDoors({ outDir, dev = false }) {
  const names = await namesOf(locate("@lightcone/content/library"));
  await mkdir(join(outDir, "doors"), { recursive: true });

  /** Writes a file and returns its address with a hash of its content. @param {string} path @param {string} text */
  const put = async (path, text) => {
    await writeFile(join(outDir, path), text);
    return `${path}?${createHash("sha256").update(text).digest("hex").slice(0, 12)}`;
  };
  /** @param {[string, import("./module-sources.mjs").DoorSources]} door */
  const write = async ([name, { files, needs }]) => {
    const path = `doors/${name.replace("@lightcone/", "").replaceAll("/", "-")}`;
    const isCode = names.includes(name) && !core.includes(name);
    const code = isCode ? await bundleDoor({ door: name, core, resolveDir: site, dev }) : null;
    return [
      name,
      {
        isInner: !names.includes(name),
        code: code === null ? null : await put(`${path}.js`, code),
        sources: await put(`${path}.json`, JSON.stringify(files)),
        needs,
      },
    ];
  };
  const doors = Object.fromEntries(await Promise.all([...(await sourcesOf(names))].map(write)));
  const program = programOf(names);
  const exported = await put(
    "doors/exports.json",
    JSON.stringify(Object.fromEntries(exportsOf(names, program))),
  );
  await writeFile(join(outDir, "reference.json"), JSON.stringify(storedReferenceOf(names, program)));
  await writeFile(join(outDir, "doors.json"), JSON.stringify({ provided, exports: exported, doors }));
}

/**
 * The names that cells can import, from the library itself.
 * @param {string} libraryFile
 * @returns {Promise<string[]>}
 */
export async function namesOf(libraryFile) {
  const { outputFiles } = await build({
    entryPoints: [libraryFile],
    bundle: true,
    write: false,
    format: "esm",
    logLevel: "warning",
  });
  const code = Buffer.from(outputFiles[0]?.contents ?? []).toString("base64");
  return (await import(`data:text/javascript;base64,${code}`)).names;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const outDir = join(site, "public/generated");
  await buildDoors({ outDir });
  console.log(
    `The entry points for cells are in ${relative(process.cwd(), dirname(join(outDir, "doors.json")))}.`,
  );
}
