/** Checks the contents of source files. */
import { root } from "../root.ts";
import type { File } from "../workspace.ts";

const focused = /\b(it|test|describe|suite)(\.\w+)*\.only\b|\b(fit|fdescribe)\(/;
const skipped =
  /\b(it|test|describe|suite)(\.\w+)*\.(skip|skipIf|runIf|todo|fixme)\b|\b(xit|xtest|xdescribe)\(/;

/** No test is focused. A skipped test needs a comment with "because" on its line or the line above. */
export function skippedProblems(files: readonly File[]): string[] {
  const isTest = /\.(test|spec)\.tsx?$/;
  const suspects = files.filter(
    ({ path, text }) => isTest.test(path) && (focused.test(text) || skipped.test(text)),
  );
  return lines(suspects, isTest).flatMap(({ where, line, above }) => {
    if (focused.test(line)) return [`${where}: a focused test; remove it, because other tests do not run`];
    const reason = /\/\/.*\bbecause\b/;
    const excused = reason.test(line) || reason.test(above);
    return skipped.test(line) && !excused
      ? [`${where}: a skipped test; run it, or add "// because ..."`]
      : [];
  });
}

/** A test waits for its property. Otherwise it would pass before fast-check has tried a case. */
export function unawaitedProblems(files: readonly File[]): string[] {
  const suspects = files.filter(({ text }) => text.includes("fc.assert("));
  return lines(suspects, /\.test\.tsx?$/)
    .filter(({ line, above }) => /^\s*fc\.assert\(/.test(line) && !above.endsWith("=>"))
    .map(({ where }) => `${where}: nothing waits for this property; write "await" before it`);
}

/** Each disabled lint rule has a reason. */
export function disabledProblems(files: readonly File[]): string[] {
  const suspects = files.filter(({ text }) => text.includes("lint-disable"));
  return lines(suspects, /\.(ts|tsx|mjs)$/).flatMap(({ where, line }) =>
    /\/[/*]\s*(es|ox)lint-disable/.test(line) && !/ -- \S/.test(line)
      ? [`${where}: a lint rule is disabled without a reason; add " -- why"`]
      : [],
  );
}

/** No file contains a path of one machine: this workspace's folder, a home folder or the temporary folder. */
export function machinePathProblems(files: readonly File[], here: string = root): string[] {
  const homes = ["home/\\w+", "Users/\\w+", "root", "tmp"].map((name) => `/${name}/`);
  const places = [`${here.replaceAll(/[^\w/]/g, "\\$&")}/`, "[A-Z]:\\\\Users\\\\", ...homes].join("|");
  const place = new RegExp(`(?<![\\w.~/-])(${places})`);
  const suspects = files.filter(({ text }) => place.test(text));
  return lines(suspects, /./).flatMap(({ where, line }) => {
    const found = place.exec(line)?.[1];
    return found ? [`${where}: "${found}" is a path of one machine`] : [];
  });
}

function lines(files: readonly File[], pattern: RegExp) {
  return files
    .filter(({ path }) => pattern.test(path) && path !== "package-lock.json")
    .flatMap(({ path, text }) =>
      text.split("\n").map((line, index, all) => ({
        where: `${path}:${index + 1}`,
        line,
        above: all[index - 1] ?? "",
      })),
    );
}

/** The code that readers import does not depend on evidence: claims, recorded runs and random trials. */
export function evidenceProblems(files: readonly File[]): string[] {
  const shipped = files.filter(({ path }) => path.startsWith("packages/protocols/src/"));
  return shipped
    .filter(({ path, text }) => path.endsWith(".ts") && /\bfrom "[./]*\/evidence\//.test(text))
    .map(({ path }) => `${path}: imports evidence; move the code that it needs to src`);
}
