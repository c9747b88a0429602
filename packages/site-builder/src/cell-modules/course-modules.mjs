// @ts-check
/** Adds a course's own modules to those of the compiled site. */
import { createHash } from "node:crypto";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { compiled } from "../folders.mjs";

/**
 * The command for authors makes these; see `SiteModules` there.
 * @typedef {{ doors: readonly Door[], notices: readonly object[] }} Modules
 * @typedef {{ name: string, code: string, imports: readonly string[], sources: Sources | null }} Door
 * @typedef {{ files: Readonly<Record<string, string>>, needs: readonly string[], exports: readonly object[] }} Sources
 */

/**
 * The files below `generated/` that a course adds or replaces, by their paths. `doors.json` is the last one.
 * @param {Modules | null} modules
 * @param {string} standard The folder `generated` of the compiled site.
 */
export function doorFiles(modules, standard) {
  const read = (/** @type {string} */ path) => JSON.parse(readFileSync(join(standard, path), "utf8"));
  const [index, exported] = [read("doors.json"), read("doors/exports.json")];
  /** @type {Map<string, string>} */
  const files = new Map();
  /** @param {string} text @param {string} extension */
  const put = (text, extension) => {
    const path = `doors/course-${createHash("sha256").update(text).digest("hex").slice(0, 12)}.${extension}`;
    files.set(path, text);
    return path;
  };
  for (const { name, code, imports, sources } of modules?.doors ?? []) {
    index.doors[name] = {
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
    .set("notices.json", JSON.stringify(modules?.notices ?? []))
    .set("doors.json", JSON.stringify(index));
}

/**
 * Makes a temporary folder that the renderer reads instead of `generated` of the compiled site, which must not change.
 * @param {Modules | null} modules
 */
export function openCourseDoors(modules) {
  const standard = join(compiled.files, "generated");
  let files = doorFiles(modules, standard);
  const root = mkdtempSync(join(tmpdir(), "lightcone-modules-"));
  const generated = join(root, "generated");
  cpSync(join(standard, "sandbox/index.html"), join(generated, "sandbox/index.html"));
  writeAll(files, generated);
  return {
    /** Its files are served from the root of the site. */
    root,
    generated,
    /** Keeps the files of earlier versions, which open pages may still ask for. @param {Modules | null} changed */
    replace: (changed) => writeAll((files = doorFiles(changed, standard)), generated),
    /** Adds the files to an export. @param {string} out */
    addTo: (out) => writeAll(files, join(out, "generated")),
    close: () => rmSync(root, { recursive: true, force: true }),
  };
}

/** @param {ReadonlyMap<string, string>} files @param {string} folder */
function writeAll(files, folder) {
  for (const [path, text] of files) {
    const file = join(folder, path);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(`${file}.new`, text);
    renameSync(`${file}.new`, file); // the renderer may be reading it
    for (const compressed of ["br", "gz"]) rmSync(`${file}.${compressed}`, { force: true });
  }
}
