/** The words for imports that do not work. */
import { isBuiltin } from "node:module";
import { posix } from "node:path";
import { isCourseModule } from "@lightcone/cells/module-names";
import { adviseRenaming, isFormerName } from "@lightcone/cells/former-names";
import type { Problem } from "../course/problem.ts";

export type Words = Pick<Problem, "message" | "hint">;

export const isPath = (specifier: string): boolean => /^(?:[./]|[a-z]:[\\/])/i.test(specifier);
export const isOurs = (specifier: string): boolean =>
  `${specifier}/`.startsWith("lightcone/") || isFormerName(specifier);

/** `@scope/name` of `@scope/name/part`. */
export const packageOf = (specifier: string): string =>
  specifier
    .split("/")
    .slice(0, specifier.startsWith("@") ? 2 : 1)
    .join("/");

export const inBrowser = "Cells run in the reader's browser, without Node.";
const ours =
  "Cells and their modules can use `lightcone/simulation`, `lightcone/services`, `lightcone/checkers`, `lightcone/matrix` and `lightcone/protocols/NAME`.";

const fileFor = (specifier: string) =>
  `Correct the name, or write the file \`modules/${posix.parse(specifier).name}.ts\` and import it as \`course/${posix.parse(specifier).name}\`.`;

/** Why a module cannot import something. */
export function notImportable(specifier: string, isInstalled: boolean): Words {
  const name = packageOf(specifier);
  if (isBuiltin(specifier))
    return {
      message: `\`${specifier}\` is a part of Node`,
      hint: `${inBrowser} Remove the import; data can come from a JSON file in \`modules\`.`,
    };
  if (isPath(specifier))
    return {
      message: `there is no file \`${specifier}\``,
      hint: "Correct the path, which begins at the folder of this file.",
    };
  if (isOurs(specifier))
    return {
      message: `there is no module \`${specifier}\` for cells`,
      hint: isFormerName(specifier) ? adviseRenaming(specifier) : ours,
    };
  if (isCourseModule(specifier))
    return { message: `there is no module \`${specifier}\``, hint: fileFor(specifier) };
  if (specifier.includes(":"))
    return {
      message: "a module cannot import from an address",
      hint: "Install the package with `npm install`, and import it by its name.",
    };
  return isInstalled
    ? {
        message: `the package \`${name}\` has no module \`${specifier}\` for browsers`,
        hint: "Look up the names of its modules in its documentation.",
      }
    : {
        message: `the package \`${name}\` is not installed`,
        hint: `Correct the name, or run \`npm install ${name}\` in the folder of the course.`,
      };
}

/** The advice for a cell that imports something that is not a module for cells. */
export function adviceOnImport(specifier: string): string {
  if (isBuiltin(specifier)) return `${inBrowser} Remove the import.`;
  if (isFormerName(specifier)) return adviseRenaming(specifier);
  if (isOurs(specifier)) return `Correct the name. ${ours}`;
  if (isCourseModule(specifier)) return fileFor(specifier);
  const only = "A cell can import only the modules of Lightcone and of the course.";
  if (isPath(specifier) || specifier.includes(":") || specifier.startsWith("modules/")) {
    const { name } = posix.parse(specifier);
    return `${only} It imports the file \`modules/${name}.ts\` as \`course/${name}\`.`;
  }
  const name = posix.basename(packageOf(specifier)).replaceAll(".", "-");
  return `${only} To use this package, install it, write \`export { ... } from "${specifier}";\` in \`modules/${name}.ts\`, and import from \`course/${name}\`.`;
}
