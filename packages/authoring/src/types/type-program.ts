/** Starts the compiler with the options of cells, and finds the modules that they import. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, resolve, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { toWorkspaceName } from "@lightcone/cells/module-names";
import type ts from "typescript";
import { decodeLossily } from "@lightcone/mdx/encodings";
import { rootModule, generateRootSource } from "@lightcone/cells/root-module";
import { isFormerName } from "@lightcone/cells/former-names";
import { loadCompiler } from "./load-compiler.ts";

type Project = {
  readonly roots: readonly string[];
  /** The texts of files that are not on the disk, by their paths. */
  readonly files?: ReadonlyMap<string, string>;
  /** The paths of the course's own modules, by their names. */
  readonly modules: ReadonlyMap<string, string>;
};

/** `start` and `end` include the quotes. There is no target if the module has no types. */
type Imported = {
  readonly specifier: string;
  readonly start: number;
  readonly end: number;
  readonly target: ts.SourceFile | undefined;
};

export type Compiled = {
  readonly program: ts.Program;
  /** The texts of the files that were read, by path. Null if an import has no types, because a new file could then change the result. */
  readonly inputs: ReadonlyMap<string, string> | null;
  importsOf(file: ts.SourceFile): readonly Imported[];
};

const require = createRequire(import.meta.url);

const optionsOf = ({
  ScriptTarget,
  ModuleKind,
  ModuleDetectionKind,
  ModuleResolutionKind,
}: typeof ts): ts.CompilerOptions => ({
  target: ScriptTarget.ESNext,
  module: ModuleKind.ESNext,
  moduleDetection: ModuleDetectionKind.Force,
  moduleResolution: ModuleResolutionKind.Bundler,
  lib: ["lib.es2025.d.ts"],
  types: [],
  strict: true,
  noEmit: true,
  skipLibCheck: true,
  allowImportingTsExtensions: true,
});

/** The parsed files of earlier compilers. Parsing the declarations of the language takes half a second. */
const parsed = new Map<string, ts.SourceFile>();

/** The text of a file; undefined if it cannot be read. */
export function readSource(path: string): string | undefined {
  try {
    return decodeLossily(readFileSync(path));
  } catch {
    return undefined;
  }
}

/** The compiler reads the root module under this path. No such file exists. */
export const rootPath = resolve(fileURLToPath(import.meta.url), "../root-module.ts").replaceAll(sep, "/");

export function openProgram(project: Project): Compiled {
  const files = new Map([...(project.files ?? []), [rootPath, generateRootSource()]]);
  const modules = new Map([...project.modules, [rootModule, rootPath]]);
  const inputs = new Map<string, string>();
  const read = (path: string) => {
    const text = readSource(path);
    if (text !== undefined) inputs.set(path, text);
    return text;
  };
  read(require.resolve("typescript/package.json")); // the errors depend on the version too
  const ts = loadCompiler();
  const options = optionsOf(ts);
  const host: ts.CompilerHost = {
    ...ts.createCompilerHost(options),
    fileExists: (path) => files.has(path) || ts.sys.fileExists(path),
    directoryExists: (path) =>
      ts.sys.directoryExists(path) || [...files.keys()].some((file) => file.startsWith(`${path}/`)),
    readFile: (path) => files.get(path) ?? read(path),
    getSourceFile(path, languageVersion) {
      const parse = (text: string) => ts.createSourceFile(path, text, languageVersion);
      const text = files.get(path);
      if (text !== undefined) return parse(text);
      const onDisk = read(path);
      if (onDisk === undefined) return undefined;
      const known = parsed.get(path);
      const file = known?.text === onDisk ? known : parse(onDisk);
      parsed.set(path, file);
      return file;
    },
  };
  const find = resolverOf(ts, host, options);
  const resolved = (text: string, from: string): ts.ResolvedModuleWithFailedLookupLocations => {
    const own = modules.get(text);
    if (own !== undefined) return { resolvedModule: { resolvedFileName: own, extension: ".ts" } };
    // In a clone, the compiler would find the workspace's package with this name.
    if (files.has(from) && isFormerName(text)) return { resolvedModule: undefined };
    return find(text, from);
  };
  const literalsIn = new Map<string, readonly ts.StringLiteralLike[]>();
  host.resolveModuleNameLiterals = (literals, from) => {
    literalsIn.set(from, literals);
    return literals.map(({ text }) => resolved(text, from));
  };
  const program = ts.createProgram(project.roots, options, host);
  const importsOf = (file: ts.SourceFile) =>
    (literalsIn.get(file.fileName) ?? [])
      .filter(({ pos }) => pos >= 0)
      .map((literal) => {
        const path = resolved(literal.text, file.fileName).resolvedModule?.resolvedFileName;
        const target = path === undefined ? undefined : program.getSourceFile(path);
        return { specifier: literal.text, start: literal.getStart(file), end: literal.end, target };
      });
  const isComplete = program
    .getSourceFiles()
    .flatMap(importsOf)
    .every(({ target }) => target !== undefined);
  return { program, inputs: isComplete ? inputs : null, importsOf };
}

/** Whether a module was found with its types. */
const isTyped = ({ resolvedModule }: ts.ResolvedModuleWithFailedLookupLocations) =>
  resolvedModule !== undefined && /\.[cm]?tsx?$/.test(resolvedModule.resolvedFileName);

/**
 * Finds modules as usual. Ours are found from this module or from the compiler, because a course may be in any folder. In a clone,
 * they are packages of the workspace.
 */
function resolverOf(
  { createModuleResolutionCache, resolveModuleName }: typeof ts,
  host: ts.CompilerHost,
  options: ts.CompilerOptions,
): (text: string, containing: string) => ts.ResolvedModuleWithFailedLookupLocations {
  const cache = createModuleResolutionCache(host.getCurrentDirectory(), (name) => name, options);
  const compiler = resolve(dirname(require.resolve("typescript/package.json")), "../../cell.ts");
  const homes = [fileURLToPath(import.meta.url), compiler].map((path) => path.replaceAll(sep, "/"));
  return (text, containing) => {
    const find = (name: string, from: string) => resolveModuleName(name, from, options, host, cache);
    if (!text.startsWith("lightcone/")) return find(text, containing);
    const candidates = [toWorkspaceName(text), text].flatMap((name) => homes.map((home) => find(name, home)));
    return candidates.find(isTyped) ?? { resolvedModule: undefined };
  };
}
