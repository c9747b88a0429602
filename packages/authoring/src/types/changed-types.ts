/** Checks only the modules that an edit can affect, as `tsc --watch` does. */
import type ts from "typescript";
import { sha256 } from "../cache/result-cache.ts";
import { loadCompiler } from "./load-compiler.ts";

export type SemanticErrors = (file: ts.SourceFile) => readonly ts.Diagnostic[];

/** Returns a function that finds the errors of a program, with the help of those of the program before it. */
export function followPrograms(): (program: ts.Program) => SemanticErrors {
  let last: ts.SemanticDiagnosticsBuilderProgram | undefined;
  return (program) => {
    // The builder compares files by their versions.
    for (const file of program.getSourceFiles()) (file as { version?: string }).version ??= sha256(file.text);
    const builder = loadCompiler().createSemanticDiagnosticsBuilderProgram(
      program,
      { createHash: sha256 },
      last,
    );
    last = builder;
    // This only discards the errors of all affected files. Most of them belong to the library, and nobody asks for those.
    builder.getSemanticDiagnosticsOfNextAffectedFile(undefined, () => true);
    return (file) => builder.getSemanticDiagnostics(file);
  };
}
