import { posix, resolve, sep } from "node:path";
import type ts from "typescript";
import { missingAnnotations } from "@lightcone/mdx/lenient-types";
import { consoleDeclaration, webGlobalTypes } from "@lightcone/mdx/web-globals";
import {
  createLocalNameFinder,
  declareGlobals,
  importLocalNames,
  toModuleText,
  type Notebook,
  usesServices,
} from "@lightcone/cells";
import { findCourse } from "../course/course-files.ts";
import { adviceFor } from "./type-advice.ts";
import { type MissingMember, missingMember } from "./missing-member.ts";
import { slipBehind } from "./slips.ts";
import { followPrograms, type SemanticErrors } from "./changed-types.ts";
import { loadCompiler } from "./load-compiler.ts";
import type { ResultCache } from "../cache/result-cache.ts";
import { cachedTypes } from "./cached-types.ts";
import { entriesOf } from "../course/module-files.ts";
import { type Compiled, openProgram, rootPath } from "./type-program.ts";

/** An error of TypeScript in a cell; line and column count from 1 in the cell's source. */
export type TypeProblem = {
  readonly cell: string;
  readonly line: number;
  readonly column: number;
  /** Such as `TS2322`. */
  readonly code: string;
  readonly message: string;
  /** More lines of the compiler's message. */
  readonly details: readonly string[];
  /** Advice, if there is more to say than to correct the code. */
  readonly hint: string | null;
  /** @internal */
  readonly missing?: MissingMember;
};

/** Code that can use the names of all cells but defines none for them, such as another answer to an exercise. */
export type Aside = {
  readonly id: string;
  readonly source: string;
  /** The id of the cell or the test whose names it sees, if that is not its own. */
  readonly seesAs?: string;
};

/**
 * Finds the type errors of a notebook. Its cells can import whatever a file in `folder` can import. They form the same virtual
 * project as in the editor of the page: a module for each cell, and a file that declares their names globally. Asides are in the
 * same project, because another project would cost as much as a hundred more modules.
 */
export type TypeCheck = (
  notebook: Notebook,
  folder: string,
  asides?: readonly Aside[],
) => readonly TypeProblem[];

/** The names that the runtime provides to every cell. */
export const provided = `
declare function show(value: unknown, caption?: string): void;
${consoleDeclaration}
${webGlobalTypes}`;

/** A compiler that parses each file once, even if it checks many lessons. With a cache, it starts only if cells or their imports have changed. */
export function createTypeCheck(cache?: ResultCache): TypeCheck {
  return typeCheckWith(cache, allErrorsIn);
}

/** The same for a lesson that is being edited. It keeps the last program, and checks only what may have changed since then. */
export const followTypes = (cache?: ResultCache): TypeCheck => typeCheckWith(cache, followPrograms());

const allErrorsIn =
  (program: ts.Program): SemanticErrors =>
  (file) =>
    program.getSemanticDiagnostics(file);

function typeCheckWith(cache: ResultCache | undefined, errorsIn: typeof allErrorsIn): TypeCheck {
  const cached = cachedTypes<readonly TypeProblem[]>(cache);

  return (notebook, relative, asides = []) => {
    if (notebook.cells.length + asides.length === 0) return [];
    // With relative paths, the compiler would find no modules and therefore no errors. It writes all paths with slashes.
    const folder = resolve(relative).replaceAll(sep, "/");
    const modules = modulesOf(notebook, asides, folder);
    const globals = (hasServices?: boolean) => declareGlobals(notebook, null, specifierOf, hasServices);
    const findLocalNames = createLocalNameFinder(notebook);
    const textOf = ({ id, source, seesAs = id }: Module) =>
      toModuleText(source) + importLocalNames(findLocalNames(seesAs, source), specifierOf);
    const files = new Map([
      [posix.join(folder, "provided.d.ts"), provided],
      [globalsPath(folder), globals()],
      ...modules.map((module) => [module.path, textOf(module)] as const),
    ]);
    const own = entriesOf(findCourse(folder) ?? folder);
    const key = { types: [...files], own: [...own] };
    const known = cached.get(key);
    if (known !== undefined) return known;

    const open = () => openProgram({ roots: [...files.keys()], files, modules: own });
    let compiled = open();
    if (!usesServices(notebook.cells) && hasModuleWithServices(compiled, own)) {
      files.set(globalsPath(folder), globals(true));
      compiled = open();
    }
    const { program } = compiled;
    const errorsOf = errorsIn(program);
    const found = [
      ...withoutLostTypes(problemsOf(loadCompiler(), program, modules, errorsOf), notebook),
      ...clashes(program, notebook, folder, errorsOf),
    ];
    cached.set(key, found, compiled);
    return found;
  };
}

/** Whether the cells import the services through a module of the course, which gives them the same globals. */
function hasModuleWithServices({ program }: Compiled, own: ReadonlyMap<string, string>): boolean {
  const [first] = own.values();
  if (first === undefined) return false;
  const files = program
    .getSourceFiles()
    .filter(({ fileName }) => fileName.startsWith(`${posix.dirname(first)}/`));
  return usesServices(files.map(({ text }) => ({ source: text })));
}

/** The codes for an import of a module or a name that does not exist. */
const failedImport = ["TS2305", "TS2307", "TS2724"];

/** A failed import has no type, so the compiler asks for annotations wherever it is used. */
function withoutLostTypes(problems: readonly TypeProblem[], notebook: Notebook): TypeProblem[] {
  const importers = problems.filter(({ code }) => failedImport.includes(code)).map(({ cell }) => cell);
  const users = notebook.cells.flatMap(({ id }) =>
    importers.includes(id) ? notebook.getDependents(id) : [],
  );
  const untyped = new Set([...importers, ...users]);
  const consequences = missingAnnotations.map((code) => `TS${code}`);
  return problems.filter(({ cell, code }) => !untyped.has(cell) || !consequences.includes(code));
}

const globalsPath = (folder: string) => posix.join(folder, "globals.ts");

const specifierOf = (cell: string) => `./cell-${cell}.ts`;

type Module = Aside & { readonly path: string };

const modulesOf = ({ cells }: Notebook, asides: readonly Aside[], folder: string): readonly Module[] => [
  ...cells.map(({ id, source }) => ({ id, source, path: posix.join(folder, `cell-${id}.ts`) })),
  ...asides.map((aside, place) => ({ ...aside, path: posix.join(folder, `aside-${place}.ts`) })),
];

/** The type errors of these modules of a program. */
export const problemsOf = (
  { flattenDiagnosticMessageText }: typeof ts,
  program: ts.Program,
  modules: readonly Module[],
  errorsOf = allErrorsIn(program),
): TypeProblem[] =>
  modules.flatMap(({ id, source, path }) => {
    const file = program.getSourceFile(path)!;
    const found = [...program.getSyntacticDiagnostics(file), ...errorsOf(file)];
    return found.map((error) => {
      const { code } = error;
      const slip = slipBehind(program.getTypeChecker(), error);
      const missing = missingMember(program, modules, error);
      const start = slip?.at?.getStart() ?? error.start;
      const messageText = slip?.message ?? error.messageText;
      // An error after the end of the source concerns the whole cell.
      const at = start !== undefined && start < source.length ? start : 0;
      const { line, character } = file.getLineAndCharacterOfPosition(at);
      const [message, ...details] = flattenDiagnosticMessageText(messageText, "\n").split("\n");
      return {
        cell: id,
        line: line + 1,
        column: character + 1,
        code: `TS${code}`,
        message: message!,
        details,
        hint:
          slip?.hint ??
          adviceOnRoot(program, message!) ??
          adviceFor({ code: `TS${code}`, message: message! }),
        ...(missing && { missing }),
      };
    });
  });

/** For a name that the root lacks: the module that has it, among those that the compiler has read for the root. */
function adviceOnRoot(program: ts.Program, message: string): string | null {
  const name = /'"lightcone"' has no exported member (?:named )?'([\w$]+)'/.exec(message)?.[1];
  if (name === undefined) return null;
  const checker = program.getTypeChecker();
  for (const statement of program.getSourceFile(rootPath)!.statements) {
    const specifier = (statement as ts.ExportDeclaration).moduleSpecifier as ts.StringLiteral;
    const module = checker.getSymbolAtLocation(specifier);
    if (module && checker.tryGetMemberInModuleExports(name, module))
      return `Import it from "${specifier.text}".`;
  }
  return null;
}

/** The code of the error for a global name that is built in: "Import declaration conflicts with local declaration". */
const nameIsTaken = 2440;

/** The names that cells define but that other cells cannot use, because they are built in. */
function clashes(
  program: ts.Program,
  notebook: Notebook,
  folder: string,
  errorsOf: SemanticErrors,
): TypeProblem[] {
  const globals = program.getSourceFile(globalsPath(folder))!;
  const taken = new Set(
    errorsOf(globals)
      .filter(({ code }) => code === nameIsTaken)
      .map(
        ({ start = 0, length = 0 }) => /import (\S+) =/.exec(globals.text.slice(start, start + length))?.[1],
      ),
  );
  return notebook.cells.flatMap(({ id, parsed }) =>
    (parsed.ok ? parsed.cell.declares : [])
      .filter(({ name }) => taken.has(name))
      .map(({ name, line, column }) => {
        const message = `\`${name}\` is a built-in name, so other cells cannot use this one`;
        const hint = `Rename it, or write \`_${name}\` to keep it inside this cell.`;
        return { cell: id, line, column, code: `TS${nameIsTaken}`, message, details: [], hint };
      }),
  );
}
