/** Lists the exports of entry points with TypeScript, so that the editor can suggest names whose sources it has not loaded. */
import type { Program, TypeChecker, Symbol as TsSymbol } from "typescript";
import { ts } from "./compiler.ts";
import { stripInternalExports } from "./internal-exports.ts";
import { provided, providedFile } from "./provided.ts";
import { locateModule } from "./locate-module.ts";

/** `says`: the first sentence of its comment */
export type Exported = { name: string; isType: boolean; says: string };

/**
 * The sources of entry points, with the globals of cells. The options are those of the editor.
 * @param cells More files, by their paths. They need not exist.
 * @param earlier Its files are not parsed again.
 */
export function programOf(
  entryPoints: readonly string[],
  cells: Readonly<Record<string, string>> = {},
  earlier?: Program,
) {
  const options = {
    target: ts.ScriptTarget.ESNext,
    module: ts.ModuleKind.ESNext,
    moduleResolution: ts.ModuleResolutionKind.Bundler,
    lib: ["lib.es2025.d.ts"],
    types: [],
    strict: true,
    noEmit: true,
    allowImportingTsExtensions: true,
  };
  const texts = { [providedFile]: provided, ...cells };
  const host = ts.createCompilerHost(options);
  host.readFile = (file) => texts[file] ?? readSource(file);
  const parse = host.getSourceFile;
  host.getSourceFile = (file, ...rest) => earlier?.getSourceFile(file) ?? parse(file, ...rest);
  return ts.createProgram(
    [...entryPoints.map((entryPoint) => locateModule(entryPoint)), ...Object.keys(texts)],
    options,
    host,
  );
}

function readSource(file: string): string | undefined {
  const source = ts.sys.readFile(file);
  return source && stripInternalExports(source);
}

export const originalOf = (checker: TypeChecker, symbol: TsSymbol) =>
  symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;

/** The exports of each entry point, by its name. */
export function exportsOf(
  entryPoints: readonly string[],
  program: Program = programOf(entryPoints),
): Map<string, Exported[]> {
  const entries = new Map(entryPoints.map((entryPoint) => [entryPoint, locateModule(entryPoint)]));
  const checker = program.getTypeChecker();
  const original = (symbol: TsSymbol) => originalOf(checker, symbol);
  const exported = (file: string) => {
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
  return new Map([...entries].map(([entryPoint, file]) => [entryPoint, exported(file)]));
}
