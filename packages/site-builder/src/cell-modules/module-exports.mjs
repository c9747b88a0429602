// @ts-check
/** Lists the exports of entry points with TypeScript, so that the editor can suggest names whose sources it has not loaded. */
import { createRequire } from "node:module";
import { ts } from "./compiler.mjs";
import { provided, providedFile } from "./provided.mjs";

const { resolve: locate } = createRequire(import.meta.url);

/** @typedef {{ name: string, isType: boolean, says: string }} Exported `says`: the first sentence of its comment */

/**
 * The sources of entry points, with the globals of cells. The options are those of the editor.
 * @param {readonly string[]} doors
 * @param {Readonly<Record<string, string>>} [cells] More files, by their paths. They need not exist.
 * @param {import("typescript").Program} [earlier] Its files are not parsed again.
 */
export function programOf(doors, cells = {}, earlier) {
  const options = {
    target: ts.ScriptTarget.ESNext,
    module: ts.ModuleKind.ESNext,
    moduleResolution: ts.ModuleResolutionKind.Bundler,
    lib: ["lib.es2023.d.ts"],
    types: [],
    strict: true,
    noEmit: true,
    allowImportingTsExtensions: true,
  };
  const texts = { [providedFile]: provided, ...cells };
  const host = ts.createCompilerHost(options);
  host.readFile = (file) => texts[file] ?? ts.sys.readFile(file);
  const parse = host.getSourceFile;
  host.getSourceFile = (file, ...rest) => earlier?.getSourceFile(file) ?? parse(file, ...rest);
  return ts.createProgram([...doors.map((door) => locate(door)), ...Object.keys(texts)], options, host);
}

/** @param {import("typescript").TypeChecker} checker @param {import("typescript").Symbol} symbol */
export const originalOf = (checker, symbol) =>
  symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;

/**
 * The exports of each entry point, by its name.
 * @param {readonly string[]} doors
 * @param {import("typescript").Program} [program]
 * @returns {Map<string, Exported[]>}
 */
export function exportsOf(doors, program = programOf(doors)) {
  const entries = new Map(doors.map((door) => [door, locate(door)]));
  const checker = program.getTypeChecker();
  /** @param {import("typescript").Symbol} symbol */
  const original = (symbol) => originalOf(checker, symbol);
  /** @param {string} file */
  const exported = (file) => {
    const source = program.getSourceFile(file);
    const module = source && checker.getSymbolAtLocation(source);
    if (!module) throw new Error(`${file} is not a module.`);
    return checker.getExportsOfModule(module).map((symbol) => {
      const { flags } = original(symbol);
      const comment = ts.displayPartsToString(original(symbol).getDocumentationComment(checker));
      return {
        name: symbol.name,
        isType: (flags & ts.SymbolFlags.Value) === 0,
        says: (/^[^]*?\.(?=\s|$)/.exec(comment)?.[0] ?? comment).replace(/\s+/g, " "),
      };
    });
  };
  return new Map([...entries].map(([door, file]) => [door, exported(file)]));
}
