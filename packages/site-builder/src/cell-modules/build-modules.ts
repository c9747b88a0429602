/**
 * Builds what a page loads for each entry point that a cell imports: the code for the sandbox, and the sources for the editor.
 * `doors.json` has their addresses; at first a page needs only this file.
 */
import { opponentModule, toWorkspaceName } from "@lightcone/cells/module-names";
import { bundleEntryPoint } from "@lightcone/sandbox/bundle";
import { build } from "esbuild";
import { mkdir, writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { join } from "node:path";
import { exportsOf, programOf } from "./module-exports.ts";
import { sourcesOf, type ModuleSources } from "./module-sources.ts";
import { provided } from "./provided.ts";
import { withSharedSources } from "./shared-sources.ts";
import { referenceOf } from "../reference/extract.ts";
import { site } from "../folders.ts";
import { hashOf } from "./module-index.ts";

const { resolve: locate } = createRequire(import.meta.url);

/** The modules that the sandbox's worker already contains; see `apps/site/sandbox/worker.ts`. */
const core = ["lightcone/simulation", "lightcone/simulation/parts"];

/**
 * Writes `doors.json` and, beside it, `doors/` and the data of the API reference.
 * @param options `dev`: readable code instead of minified code
 */
export async function buildModules({ outDir, dev = false }: { outDir: string; dev?: boolean }) {
  const names = await namesOf(locate("@lightcone/cells/library"));
  await mkdir(join(outDir, "doors"), { recursive: true });

  /** Writes a file and returns its address with a hash of its content. */
  const put = async (path: string, text: string) => {
    await writeFile(join(outDir, path), text);
    return `${path}?${hashOf(text)}`;
  };
  const write = async ([name, { files, needs }]: [string, ModuleSources]) => {
    const path = `doors/${name.replace("lightcone/", "").replaceAll("/", "-")}`;
    const isCode = name === opponentModule || (names.includes(name) && !core.includes(name));
    const code = isCode
      ? await bundleEntryPoint({ entryPoint: toWorkspaceName(name), core, resolveDir: site, dev })
      : null;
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
  // Cells cannot import the opponent, so the editor needs no sources of it.
  const sources = new Map(withSharedSources(await sourcesOf(names))).set(opponentModule, {
    files: {},
    needs: [],
  });
  const modules = Object.fromEntries(await Promise.all([...sources].map(write)));
  const program = programOf(names);
  const exported = await put(
    "doors/exports.json",
    JSON.stringify(Object.fromEntries(exportsOf(names, program))),
  );
  await writeFile(join(outDir, "reference.json"), JSON.stringify(referenceOf(names, program)));
  await writeFile(
    join(outDir, "doors.json"),
    JSON.stringify({ provided, exports: exported, entryPoints: modules }),
  );
}

/** The names that cells can import, from the library itself. */
export async function namesOf(libraryFile: string): Promise<string[]> {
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
