/** Monaco with TypeScript only, workers from the site's own origin, and the compiler options of CI. */
import { missingAnnotations } from "@lightcone/lessons/lenient-types";
import { language, monaco, typescript } from "#monaco";
import { compilerOptions } from "./virtual-files.ts";

export { monaco, typescript };

// The site provides each worker as one finished file. Workers that Next bundles share an address, apart from its fragment, and
// WebKit confuses them if a service worker answers.
const workers = new Map([
  ["typescript", new URL("monaco-editor/language/typescript/ts.worker", import.meta.url)],
  ["editor", new URL("monaco-editor/editor/editor.worker", import.meta.url)],
]);

// By itself, Monaco would create workers from a blob, which the content security policy forbids.
globalThis.MonacoEnvironment = {
  getWorker: (_id, label) =>
    new Worker(/* turbopackIgnore: true */ (workers.get(label) ?? workers.get("editor")!).href, {
      type: "module",
    }),
};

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

// The page colors called functions and literals, which Monaco's grammar does not distinguish.
const { common, ...others } = language.tokenizer;
const known: monaco.languages.IMonarchLanguageRule[] = [
  [/(?:true|false|null|undefined)\b/, "number"],
  [/[a-z_$][\w$]*(?=\()/, { cases: { "@keywords": "keyword", "@default": "function" } }],
];
monaco.languages.setMonarchTokensProvider("typescript", {
  ...language,
  tokenizer: { ...others, common: [...known, ...common!] },
});
