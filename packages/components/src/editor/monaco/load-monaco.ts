/** Monaco with TypeScript only, and the compiler options of CI. No module may use it before `startMonaco` has finished. */
import { missingAnnotations } from "@lightcone/mdx/lenient-types";
import { downloadLibrary, language, monaco, typescript } from "#monaco";
import type { NextStep } from "../pauses.ts";
import { compilerOptions } from "./virtual-files.ts";
import { provideWorkers } from "./workers.ts";

export { downloadLibrary, monaco, typescript };

let started: Promise<void> | undefined;

/** Evaluates and configures Monaco, once. */
export async function startMonaco(nextStep: NextStep): Promise<void> {
  const evaluate = await downloadLibrary();
  async function start() {
    provideWorkers();
    await evaluate(nextStep);
    configureCompiler();
    await nextStep();
    extendGrammar(); // this also starts Monaco's services
    await nextStep();
  }
  await (started ??= start());
}

function configureCompiler(): void {
  const { typescriptDefaults } = typescript;
  typescriptDefaults.setCompilerOptions(compilerOptions as typescript.CompilerOptions);
  typescriptDefaults.setDiagnosticsOptions({
    onlyVisible: true,
    noSuggestionDiagnostics: true,
    diagnosticCodesToIgnore: missingAnnotations,
  });
  // Monaco's own versions of these do not know that a cell's module is only a copy of the cell.
  typescriptDefaults.setModeConfiguration({
    ...typescriptDefaults.modeConfiguration,
    definitions: false,
    references: false,
    rename: false,
    hovers: false,
  });
}

/** The page colors called functions and literals, which Monaco's grammar does not distinguish. */
function extendGrammar(): void {
  const { common, ...others } = language.tokenizer;
  const known: monaco.languages.IMonarchLanguageRule[] = [
    [/(?:true|false|null|undefined)\b/, "number"],
    [/[a-z_$][\w$]*(?=\()/, { cases: { "@keywords": "keyword", "@default": "function" } }],
  ];
  monaco.languages.setMonarchTokensProvider("typescript", {
    ...language,
    tokenizer: { ...others, common: [...known, ...common!] },
  });
}
