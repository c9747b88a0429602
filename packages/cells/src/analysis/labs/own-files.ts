/** The further files of an answer, which only the command can read. Their ids are described at `isOfLabAnswer`. */
import { isOfLabAnswer, labAnswer, listSuppliedFiles, type LabTests } from "../exercises/lab.ts";
import { isRelative, joinPath, resolveImportPath, type Resolve } from "./link-files.ts";
import { readModule } from "./read-module.ts";

export type OwnFiles = {
  /** The id by which the other files import the answer itself, such as `./raft.ts`. */
  readonly main: string;
  /** The texts of the other files, by their ids. */
  readonly texts: Readonly<Record<string, string>>;
};

/** The files that an import of an answer may mean, in TypeScript's order. A supplied file is always the lab's own. */
function listCandidates(tests: LabTests, module: string, importer: string): string[] {
  const from = importer.replace(/^\.\//, "");
  const inLab = resolveImportPath(module, from);
  if (listSuppliedFiles(tests).some(([path]) => path === inLab)) return [inLab];
  const path = `./${joinPath(module, from)}`;
  if (/\.m?[jt]s$/.test(path)) return [path.replace(/js$/, "ts"), path];
  return [".ts", ".js", "/index.ts", "/index.js"].map((ending) => path + ending);
}

/** Resolves the imports of the answer's files among these files, and those of the lab's files within the lab. */
export const createResolver =
  (tests: LabTests, own: OwnFiles | undefined): Resolve =>
  (module, importer) => {
    if (own === undefined || !isOfLabAnswer(importer)) return resolveImportPath(module, importer);
    const candidates = listCandidates(tests, module, importer);
    const found = candidates.find((id) => id === own.main || Object.hasOwn(own.texts, id));
    return found === own.main ? labAnswer : (found ?? candidates[0]!);
  };

/**
 * Collects the files that an answer imports, directly or not.
 * @param read Gives the text of the file with this id, or null if there is none.
 */
export function readOwnFiles(
  tests: LabTests,
  main: string,
  answer: string,
  read: (id: string) => string | null,
): OwnFiles {
  const texts = new Map([[main, answer]]);
  for (const [importer, text] of texts) {
    const parsed = readModule(text);
    if ("message" in parsed) continue; // `createStageRequest` reports it
    for (const { module } of parsed.cell.imports.filter(isRelative))
      for (const id of listCandidates(tests, module, importer).filter(isOfLabAnswer)) {
        const found = texts.get(id) ?? read(id);
        if (found === null) continue;
        texts.set(id, found);
        break;
      }
  }
  texts.delete(main);
  return { main, texts: Object.fromEntries(texts) };
}
