/** Adds a course's own modules to those of the compiled site. */
import { cpSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { removeAfterExit } from "@lightcone/mdx/remove-after-exit";
import { compiled } from "../folders.ts";
import { hashOf, type ModuleIndex } from "./module-index.ts";

/** The command for authors makes these; see `SiteModules` there. */
export type Modules = { entries: readonly Module[] };
type Module = {
  name: string;
  code: string;
  imports: readonly string[];
  sources: Sources | null;
  notices: readonly object[];
};
type Sources = {
  files: Readonly<Record<string, string>>;
  modules: readonly string[];
  needs: readonly string[];
  exports: readonly object[];
};

/** Reads the index and the exported names of Lightcone's own modules from a folder `generated`. */
export function readStandardModules(generated: string) {
  const read = (path: string): unknown => JSON.parse(readFileSync(join(generated, path), "utf8"));
  return {
    index: read("doors.json") as ModuleIndex,
    exported: read("doors/exports.json") as Record<string, readonly object[]>,
  };
}

/** The files below `generated/` that a course adds or replaces, by their paths. The index is the last one. */
export function moduleFiles(modules: Modules | null, standard: ReturnType<typeof readStandardModules>) {
  const { index, exported } = structuredClone(standard);
  const files = new Map<string, string>();
  const put = (text: string, extension: string) => {
    const path = `doors/course-${hashOf(text)}.${extension}`;
    files.set(path, text);
    return path;
  };
  for (const { name, code, imports, sources } of modules?.entries ?? []) {
    index.entryPoints[name] = {
      isInner: sources === null,
      code: put(code, "js"),
      imports,
      sources: put(JSON.stringify(sources?.files ?? {}), "json"),
      needs: sources?.needs ?? [],
    };
    if (sources !== null) exported[name] = sources.exports;
  }
  if (modules !== null) index.exports = put(JSON.stringify(exported), "json");
  return files
    .set("notices.json", JSON.stringify(modules?.entries.flatMap(({ notices }) => notices) ?? []))
    .set("doors.json", JSON.stringify(index));
}

/** Makes a temporary folder that the renderer reads instead of `generated` of the compiled site, which must not change. */
export function openCourseModules(modules: Modules | null) {
  const standard = readStandardModules(join(compiled.files, "generated"));
  let files = moduleFiles(modules, standard);
  const root = mkdtempSync(join(tmpdir(), "lightcone-modules-"));
  removeAfterExit(root);
  const generated = join(root, "generated");
  cpSync(join(compiled.files, "generated/sandbox/index.html"), join(generated, "sandbox/index.html"));
  writeModuleFiles(files, generated);
  return {
    /** Its files are served from the root of the site. */
    root,
    generated,
    /** Keeps the files of earlier versions, which open pages may still ask for. */
    replace: (changed: Modules | null) =>
      writeModuleFiles((files = moduleFiles(changed, standard)), generated),
    /** Adds the files to an export. */
    addTo: (out: string) => writeModuleFiles(files, join(out, "generated")),
    close: () => rmSync(root, { recursive: true, force: true }),
  };
}

export function writeModuleFiles(files: ReadonlyMap<string, string>, folder: string) {
  for (const [path, text] of files) {
    const file = join(folder, path);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(`${file}.new`, text);
    renameSync(`${file}.new`, file); // the renderer may be reading it
  }
}
