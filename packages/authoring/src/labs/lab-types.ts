import { posix, sep } from "node:path";
import type { Lab } from "@lightcone/mdx";
import { missingAnnotations, untypedProtocols } from "@lightcone/mdx/lenient-types";
import { declareWebNames } from "@lightcone/cells";
import { labAnswer, listSuppliedFiles } from "@lightcone/cells/exercises";
import { listImpliedImports } from "@lightcone/cells/implied-imports";
import { cachedTypes } from "../types/cached-types.ts";
import type { GradingContext } from "../command/command.ts";
import { loadCompiler } from "../types/load-compiler.ts";
import { entriesOf } from "../course/module-files.ts";
import type { Problem } from "../course/problem.ts";
import { problemsOf, provided, type TypeProblem } from "../types/type-check.ts";
import { openProgram } from "../types/type-program.ts";
import type { LabAnswer } from "./stage-judge.ts";

/** The declarations of the globals that the code of a lab can use. */
const globalsOf = ({ tests }: Lab) => (listImpliedImports(tests).length > 0 ? declareWebNames() : "");

/** The type errors of a lab's files and of its reference versions, which students would see in their editors. */
export function labTypeProblems(lab: Lab, { course, cache }: GradingContext): readonly Problem[] {
  const sources = [
    { file: `${lab.folder}(provided).d.ts`, text: provided },
    { file: `${lab.folder}(globals).d.ts`, text: globalsOf(lab) },
    lab.start,
    ...lab.solutions,
    ...lab.stages.slice(0, -1).map(({ number, reference }) => ({
      file: `${lab.folder}(version of stage ${number}).ts`,
      text: reference,
    })),
    ...Object.entries(lab.tests.files).map(([path, text]) => ({ file: lab.folder + path, text })),
  ];
  const modules = sources.map(({ file, text }) => ({
    id: file,
    source: text,
    path: course.pathOf(file).replaceAll(sep, "/"),
  }));
  const cached = cachedTypes<readonly Problem[]>(cache);
  const known = cached.get(modules);
  if (known !== undefined) return known;
  const files = new Map(modules.map(({ path, source }) => [path, source]));
  const compiled = openProgram({ roots: [...files.keys()], files, modules: entriesOf(course.folder) });
  const problems = problemsOf(loadCompiler(), compiled.program, modules).map(
    ({ cell, code, ...problem }) => ({
      ...problem,
      file: cell,
      hint: `Correct this type error (${code}).`,
    }),
  );
  cached.set(modules, problems, compiled);
  return problems;
}

/** This error only says that a method is newer than ES2025. */
const newerMethod = 2550;

/** The type errors of an answer that the editor would underline. `cell` is the id of the file. */
export function answerTypeProblems(
  lab: Lab,
  { answer, own }: LabAnswer,
  course: GradingContext["course"],
): TypeProblem[] {
  // The files lie in a folder that does not exist, so that their imports cannot find the lab's files.
  const folder = course.pathOf(`${lab.folder}(answer)/(answer)`).replaceAll(sep, "/");
  const pathOf = (name: string) => posix.join(folder, name);
  const modules = [
    { id: labAnswer, source: answer, path: pathOf(own?.main.endsWith(".ts") ? own.main : "(answer).ts") },
    ...Object.entries(own?.texts ?? {})
      .filter(([id]) => id.endsWith("ts"))
      .map(([id, source]) => ({ id, source, path: pathOf(id) })),
  ];
  const files = new Map([
    ...modules.map(({ path, source }) => [path, source] as const),
    ...listSuppliedFiles(lab.tests).map(([name, text]) => [pathOf(name), text] as const),
    [pathOf("(provided).d.ts"), provided],
    [pathOf("(globals).d.ts"), globalsOf(lab)],
    [pathOf("(untyped).d.ts"), untypedProtocols],
  ]);
  const { program } = openProgram({ roots: [...files.keys()], files, modules: entriesOf(course.folder) });
  const accepted = [...missingAnnotations, newerMethod].map((code) => `TS${code}`);
  const withoutFolder = (text: string) => text.replaceAll(folder, ".");
  // The run reports a missing file itself, and the compiler does not get the files in JavaScript.
  return problemsOf(loadCompiler(), program, modules)
    .filter(({ code, message }) => !accepted.includes(code) && !message.startsWith("Cannot find module '."))
    .map((problem) => ({
      ...problem,
      message: withoutFolder(problem.message),
      details: problem.details.map(withoutFolder),
    }));
}
