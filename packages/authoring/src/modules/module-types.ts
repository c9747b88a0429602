/** Checks the types of a course's modules, and collects what the editor needs to know about them. */
import { posix, sep } from "node:path";
import type ts from "typescript";
import type { Loaded } from "@lightcone/mdx/load";
import { webGlobalTypes } from "@lightcone/mdx/web-globals";
import { declareWebNames, servicesModule } from "@lightcone/cells";
import { courseSources } from "@lightcone/cells/module-names";
import { adviceFor, causeOf } from "../types/type-advice.ts";
import { loadCompiler } from "../types/load-compiler.ts";
import type { ResultCache } from "../cache/result-cache.ts";
import { cachedTypes } from "../types/cached-types.ts";
import type { Problem } from "../course/problem.ts";
import { openProgram } from "../types/type-program.ts";
import { isPath, notImportable, packageOf, type Words } from "../types/import-advice.ts";
import type { ModuleFiles } from "../course/module-files.ts";
import { mentionsServices } from "./mentions-services.ts";
import { sourcesOf, type ModuleSources } from "./module-sources.ts";
import { outside } from "./own-files.ts";
import { findPackage } from "./packages.ts";

type Typed = Loaded<ReadonlyMap<string, ModuleSources>>;

/** The sources of each module by its name, or the type errors. With a cache, the compiler starts only if a file has changed. */
export function typesOfModules(files: ModuleFiles, cache: ResultCache | undefined): Typed {
  const cached = cachedTypes<Typed>(cache);
  const roots = [...files.entries.values()];
  const globals = globalsOf(files);
  const key = { modules: roots, shownAs: roots.map(files.nameOf), globals: [...globals] };
  const known = cached.get(key);
  if (known !== undefined) return known;

  const { compiled, sources } = compileModules(files, globals);
  const { program, importsOf } = compiled;
  const own = program.getSourceFiles().filter(({ fileName }) => files.inside(fileName) !== null);
  const ofServices = [...sources.values()].filter(({ needs }) => needs.includes(servicesModule));
  const hasClock = ({ fileName }: ts.SourceFile) =>
    ofServices.some((module) => courseSources + files.inside(fileName) in module.files);
  const problems = own.flatMap((file): Problem[] => {
    const at = (start: number, words: Words) => {
      const { line, character } = file.getLineAndCharacterOfPosition(start);
      return { file: files.nameOf(file.fileName), line: line + 1, column: character + 1, ...words };
    };
    const syntax = program.getSyntacticDiagnostics(file).slice(0, 1);
    const errors = (syntax.length > 0 ? syntax : program.getSemanticDiagnostics(file)).flatMap((error) => {
      const words = describeTypeError(error, file, files);
      return words === null ? [] : [at(error.start ?? 0, words)];
    });
    // The bundler does not see imports of types.
    const strays = importsOf(file).filter(
      ({ specifier, target }) => isPath(specifier) && target && !own.includes(target),
    );
    return [
      ...errors,
      ...strays.map(({ start }) => at(start, outside)),
      ...(hasClock(file) ? [] : clockReadings(file, file)).map((start) => at(start, noClock)),
    ];
  });
  const typed: Typed = problems.length > 0 ? { ok: false, problems } : { ok: true, value: sources };
  cached.set(key, typed, compiled);
  return typed;
}

/** The program of the modules, and the sources of each by its name. Type errors do not matter here. */
export function compileModules(files: ModuleFiles, globals = globalsOf(files)) {
  const compiled = openProgram({
    roots: [...files.entries.values(), ...globals.keys()],
    files: globals,
    modules: files.entries,
  });
  const sources = new Map([...files.entries.keys()].map((name) => [name, sourcesOf(name, files, compiled)]));
  return { compiled, sources };
}

/** The declarations of the globals of services, by paths beside the folder of the modules. No such files exist. */
function globalsOf(files: ModuleFiles): ReadonlyMap<string, string> {
  if (!mentionsServices(files)) return new Map();
  const folder = files.folder.replaceAll(sep, "/");
  return new Map([
    [`${folder}.services.ts`, declareWebNames()],
    [`${folder}.provided.d.ts`, webGlobalTypes],
  ]);
}

const noClock: Words = {
  message: "a module cannot read the machine's clock",
  hint: "Pass the time as an argument. In a protocol, read the node's `clock` in a handler.",
};

/** The places of `Date.now`. For the sake of packages it returns 0 instead of throwing, so an author would not notice the mistake. */
function clockReadings(node: ts.Node, file: ts.SourceFile, found: number[] = []): number[] {
  if (loadCompiler().isPropertyAccessExpression(node) && node.getText(file) === "Date.now")
    found.push(node.getStart(file));
  node.forEachChild((child) => void clockReadings(child, file, found));
  return found;
}

const notFound = 2307;
const withoutTypes = 7016;

/** Null for an import from a package without types, whose names have the type `any`. */
function describeTypeError(
  { code, messageText, start = 0, length = 0 }: ts.Diagnostic,
  { text }: ts.SourceFile,
  { folder }: ModuleFiles,
): (Words & Pick<Problem, "details">) | null {
  const marked = text.slice(start, start + length);
  const specifier = marked.slice(1, -1);
  if (code === notFound) return notImportable(specifier, findPackage(packageOf(specifier), folder) !== null);
  if (code === withoutTypes) {
    if (!/\*\s*from\s*$/.test(text.slice(0, start))) return null;
    const hint = `List them: \`export { one, other } from "${specifier}";\`. Or install its types.`;
    return { message: `the package \`${specifier}\` has no types, so its names are unknown`, hint };
  }
  const flattened = loadCompiler().flattenDiagnosticMessageText(messageText, "\n");
  const [message = "", ...details] = flattened
    .replaceAll(`${posix.dirname(folder.replaceAll(sep, "/"))}/`, "")
    .split("\n");
  const advice = /^Cannot find name '(?:show|console)'/.test(message)
    ? "Only a cell has outputs. Return the value, and let the cell show it."
    : adviceFor({ code: `TS${code}`, message });
  return {
    message: `TS${code}: ${advice === null ? message : causeOf(message)}`,
    hint: advice ?? "Correct the code.",
    details,
  };
}
