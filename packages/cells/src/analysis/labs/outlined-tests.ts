import { listSuppliedFiles, type LabTests } from "../exercises/lab.ts";
import type { CellText } from "../private-names.ts";
import { createFileCell, isRelative, resolveImportPath, type Outline } from "./link-files.ts";
import { readModule } from "./read-module.ts";

/** Tests whose files have been parsed. An outline contains its source, so `files` keeps only those that readers see. */
export type OutlinedTests = LabTests & { readonly outlines?: Readonly<Record<string, Outline>> };

/** Parses the files of a lab in advance, so that `createStageRequest` parses only the answer. The result is plain data. */
export function outlineTests(tests: LabTests): OutlinedTests {
  const files = Object.fromEntries(listSuppliedFiles(tests));
  const outlines: Record<string, Outline> = {};
  for (const [path, text] of Object.entries(tests.files)) {
    const module = readModule(text);
    if ("message" in module) return tests; // `createStageRequest` reports it
    const imports = module.cell.imports.filter(isRelative);
    const declares = module.cell.declares.map(({ name }) => ({ name }));
    outlines[path] = { ...module, cell: { imports, declares } };
  }
  return { ...tests, files, outlines };
}

/** The cells of the outlined files, as the requests of the stages have them. */
export const createTestCells = ({ outlines = {} }: OutlinedTests): CellText[] =>
  Object.entries(outlines).map(([path, outline]) => createFileCell(path, outline, resolveImportPath));
