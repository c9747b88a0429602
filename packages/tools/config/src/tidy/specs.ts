/** Checks that each rule in a SPEC.md has a test. */
import { posix } from "node:path";
import type { File } from "../workspace.ts";

/** The id of a rule where a SPEC.md defines it, such as `**L2**` or `**MSG-1**`. References to a rule are not bold. */
const defined = /\*\*([A-Z]+-?\d+)\*\*/g;

/**
 * Each rule of a SPEC.md is defined once, and the title of a test begins with its id. The test is in the same project, or in
 * a file that the SPEC.md names by its relative path, such as `../protocols/evidence/fingerprints.test.ts`.
 */
export function specProblems(files: readonly File[]): string[] {
  return files
    .filter(({ path }) => posix.basename(path) === "SPEC.md")
    .flatMap((spec) => {
      const ids = [...spec.text.matchAll(defined)].map(([, id]) => id!);
      const twice = ids.filter((id, place) => ids.indexOf(id) !== place);
      const tests = testsFor(spec, files);
      const untested = ids.filter((id) => !tests.some(({ text }) => inTitle(id).test(text)));
      return [
        ...twice.map((id) => `${spec.path}: the rule ${id} is defined twice`),
        ...untested.map((id) => `${spec.path}: no test title begins with the rule ${id}`),
      ];
    });
}

function testsFor({ path, text }: File, files: readonly File[]): File[] {
  const folder = posix.dirname(path);
  const named = [...text.matchAll(/`(\.\.\/[^`]+\.test\.tsx?)`/g)].map(([, to]) => posix.join(folder, to!));
  const own = (file: File) => file.path.startsWith(`${folder}/`) && /\.test\.tsx?$/.test(file.path);
  return files.filter((file) => own(file) || named.includes(file.path));
}

/** Matches a string that begins with the id, alone or in a list of ids: `"L2 ..."`, `"[NB-1] ..."`, `"D2, D3 ..."`. */
const inTitle = (id: string) => new RegExp(`["'\`]\\[?(?:[A-Z]+-?\\d+,? (?:and )?)*${id}\\b(?!-)`);
