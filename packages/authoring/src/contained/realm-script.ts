/** The program of the process, and the script for the realm of an answer. */
export type Bundle = { readonly program: string; readonly realm: string };

/** Completes the code from `bundle.ts`. Of the library's modules in that code, the realm loads only the wanted ones. */
export const realmScript = (code: string, wanted: readonly string[]): string =>
  `(() => { "use strict"; const wantedEntryPoints = ${JSON.stringify(wanted)};\n${code}\n})();`;
