import { inputNameOf, notebook } from "@lightcone/notebook";
import { strToU8, zipSync } from "fflate";
import { cellFile, type ProjectCell } from "./cell-file.ts";
import { courseModules } from "./course-modules.ts";
import {
  aboutModules,
  license,
  mainFile,
  manifestFile,
  readmeFile,
  showFile,
  tsconfigFile,
  consoleFile,
} from "./templates.ts";

export type ProjectLesson = {
  readonly slug: string;
  /** Its inputs, which have no run of their own, and its cells. */
  readonly cells: readonly ProjectCell[];
};

const packages = "node_modules/@lightcone/";

/**
 * A lesson as a TypeScript project that runs in Node: files by path. `doors` has the sources of our packages by path
 * under `node_modules`, as the site serves them to the editor. The project keeps them in its own folder.
 */
export function projectFiles(
  lesson: ProjectLesson,
  doors: Readonly<Record<string, string>>,
): Record<string, string> {
  const { cells } = notebook(lesson.cells);
  const ids = lesson.cells.map(({ id }) => id).filter((id) => inputNameOf(id) === null);
  const sources = Object.entries(doors).filter(([path]) => path.startsWith(packages));
  const own = courseModules(doors);
  return {
    "README.md": readmeFile(lesson.slug, ids) + (Object.keys(own.files).length > 0 ? aboutModules : ""),
    LICENSE: license,
    "package.json": manifestFile(lesson.slug, own.dependencies),
    "tsconfig.json": tsconfigFile,
    "main.ts": mainFile(ids),
    ...Object.fromEntries(lesson.cells.map((cell) => [`cells/${cell.id}.ts`, cellFile(cell, cells)])),
    ...own.files,
    "lightcone/show.ts": showFile,
    "lightcone/console.d.ts": consoleFile,
    ...Object.fromEntries(
      sources.map(([path, source]) => [`lightcone/${path.slice(packages.length)}`, source]),
    ),
  };
}

/** The project as a zip, whose files are in a folder with the lesson's name. */
export function projectZip(
  lesson: ProjectLesson,
  doors: Readonly<Record<string, string>>,
): Uint8Array<ArrayBuffer> {
  const files = Object.entries(projectFiles(lesson, doors));
  return zipSync(Object.fromEntries(files.map(([path, text]) => [`${lesson.slug}/${path}`, strToU8(text)])));
}
