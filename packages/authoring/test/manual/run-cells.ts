/** Runs cells as a page does: with the library of the course, and with a check of their types. */
import { dirname } from "node:path";
import { pathToFileURL } from "node:url";
import { createNotebook } from "@lightcone/cells";
import { type CellSource, executeChain, type Library, type Output } from "@lightcone/cells/runtime";
import { expect } from "vitest";
import { loadEntryPoints } from "../../src/execute/load-entry-points.ts";
import { createTypeCheck } from "../../src/types/type-check.ts";
import { locate } from "./examples.ts";

/** Loads a file of the course by its path, as the `course` command does. */
export const loadFile = <Module>(path: string) => import(pathToFileURL(locate(path)).href) as Promise<Module>;

const { library } = await loadFile<{ library: Library }>("content/library.ts");
const typeCheck = createTypeCheck();

/** The problems of the cells' names and types. */
export function problemsOf(cells: readonly CellSource[]): readonly unknown[] {
  const related = createNotebook(cells.map(({ id, source }) => ({ id, source })));
  return [...related.problems, ...typeCheck(related, dirname(locate("content/library.ts")))];
}

/** The outputs of a cell. It must run without an error and within a third of the usual budget, so readers can change it. */
export async function outputsOf(cells: readonly CellSource[], id: string): Promise<readonly Output[]> {
  const ids = createNotebook(cells.map(({ id, source }) => ({ id, source }))).getChain(id);
  const chain = ids.map((each) => cells.find((cell) => cell.id === each)!);
  const request = { chain, seed: 1, budget: 33_000 };
  const { error, outputs } = executeChain(request, {
    library: await loadEntryPoints(library, request),
    realm: globalThis,
  });
  expect(error).toBeNull();
  return outputs;
}
