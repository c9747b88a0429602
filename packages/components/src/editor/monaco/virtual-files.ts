import { declareGlobals, toModuleText, createNotebook } from "@lightcone/cells";
import type { CellSource } from "../../session/result.ts";

/** The folder of a lesson on the editor's virtual disk. */
export const folderOf = (slug: string) => `file:///lesson/${slug}`;

/**
 * The files that TypeScript sees next to the text in an editor, by path in the lesson's folder: a module for each
 * cell, with its declarations as exports, and one file that makes those names global. So a cell knows the types of
 * the others, and its own names take precedence.
 */
export function virtualFiles(cells: readonly CellSource[]): Record<string, string> {
  const modules = cells.map(({ id, source }) => [`modules/${id}.ts`, toModuleText(source)] as const);
  const globals = declareGlobals(createNotebook(cells), null, (id) => `./modules/${id}.ts`);
  return { ...Object.fromEntries(modules), "globals.ts": globals };
}

/**
 * The compiler options of the editor. They accept all that `lightcone check` accepts, and the newer methods
 * that browsers have. Enums are numbers, because Monaco's declarations lack some of them.
 */
export const compilerOptions = {
  target: 99, //           ESNext
  lib: ["lib.esnext.d.ts"],
  types: [],
  module: 99, //           ESNext
  moduleResolution: 100, // Bundler
  moduleDetection: 3, //   Force: a cell is a module, whether it imports something or not
  allowImportingTsExtensions: true,
  strict: true,
  useUnknownInCatchVariables: false,
  noEmit: true,
  skipLibCheck: true,
};
