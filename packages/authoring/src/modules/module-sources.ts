/**
 * The sources of a course's module and the types of its packages, for the editor's virtual disk. The editor reads no package.json,
 * so each import of a package is led to the file that the compiler found here.
 */
import { posix, relative, sep } from "node:path";
import type ts from "typescript";
import { courseSources, isCourseModule, packageTypes } from "@lightcone/cells/module-names";
import { findNeededSourceModules, rootModule } from "@lightcone/cells/root-module";
import { loadCompiler } from "../types/load-compiler.ts";
import type { Compiled } from "../types/type-program.ts";
import { isOurs, isPath } from "../types/import-advice.ts";
import type { ModuleFiles } from "../course/module-files.ts";
import { packageAround } from "./packages.ts";

export type ModuleSources = {
  /** Texts by path on the virtual disk. */
  readonly files: Readonly<Record<string, string>>;
  /** The course's modules among these files. */
  readonly modules: readonly string[];
  /** The modules of Lightcone that these files import. */
  readonly needs: readonly string[];
  /** The imports of packages in the course's own files. */
  readonly packages: readonly { readonly specifier: string; readonly hasTypes: boolean }[];
  /** The paths of the third-party files among them, on this machine. */
  readonly packageFiles: readonly string[];
  /** The names that the editor suggests. `says` is the first sentence of the comment. */
  readonly exports: readonly { readonly name: string; readonly isType: boolean; readonly says: string }[];
};

export function sourcesOf(
  name: string,
  { entries, inside }: ModuleFiles,
  { program, importsOf }: Compiled,
): ModuleSources {
  const checker = program.getTypeChecker();
  const entry = program.getSourceFile(entries.get(name)!)!;
  const files: Record<string, string> = {};
  const needs = new Set<string>();
  const packages: ModuleSources["packages"][number][] = [];

  const sitePathOf = ({ fileName }: ts.SourceFile) => {
    if (inside(fileName) !== null) return courseSources + inside(fileName);
    const { folder, name, version } = packageAround(fileName);
    return `${packageTypes}${name.replace("@", "")}-${version}/${relative(folder, fileName).replaceAll(sep, "/")}`;
  };
  const lead = (specifier: string, target: ts.SourceFile) => {
    const exports = checker.getSymbolAtLocation(target)?.exports;
    const path = `node_modules/${specifier}.d.ts`;
    if (exports !== undefined) files[path] = forwarding(linkTo(sitePathOf(target), path), exports); // otherwise it has `declare module`
  };

  lead(name, entry);
  const reached = new Set([entry]);
  for (const file of reached) {
    const place = sitePathOf(file);
    const isOwn = inside(file.fileName) !== null;
    let { text } = file;
    for (const { specifier, target, start, end } of importsOf(file).toSorted((a, b) => b.start - a.start)) {
      if (isOurs(specifier)) {
        const modules = specifier === rootModule ? findNeededSourceModules(file.text) : [specifier];
        for (const module of modules) needs.add(module);
        continue;
      }
      if (isOwn && !isPath(specifier) && !isCourseModule(specifier))
        packages.push({ specifier, hasTypes: target !== undefined });
      if (target === undefined) continue;
      reached.add(target);
      if (!isOwn) text = text.slice(0, start) + linkTo(sitePathOf(target), place) + text.slice(end);
      else if (!isPath(specifier)) lead(specifier, target);
    }
    for (const { fileName } of file.referencedFiles) {
      const target = program.getSourceFile(posix.join(posix.dirname(file.fileName), fileName));
      if (target !== undefined) reached.add(target);
    }
    files[place] = text;
  }
  const packageFiles = [...reached].map(({ fileName }) => fileName).filter((path) => inside(path) === null);
  const modules = [...entries]
    .filter(([, path]) => reached.has(program.getSourceFile(path)!))
    .map(([each]) => each);
  return { files, modules, needs: [...needs], packages, packageFiles, exports: exportsOf(entry, checker) };
}

/** The quoted path with which one file imports another. */
const linkTo = (target: string, from: string) =>
  JSON.stringify(`./${posix.relative(posix.dirname(from), target)}`.replace(/\.d\.([cm]?)ts$/, ".$1js"));

/** Declarations with the same exports as another file. */
function forwarding(link: string, exports: ts.SymbolTable): string {
  const { ExportEquals, Default } = loadCompiler().InternalSymbolName;
  if (exports.has(ExportEquals)) return `import all = require(${link});\nexport = all;\n`;
  return `export * from ${link};\n${exports.has(Default) ? `export { default } from ${link};\n` : ""}`;
}

function exportsOf(file: ts.SourceFile, checker: ts.TypeChecker): ModuleSources["exports"] {
  const { SymbolFlags, displayPartsToString } = loadCompiler();
  const named = checker
    .getExportsOfModule(checker.getSymbolAtLocation(file)!)
    .filter(({ name }) => name !== "default");
  return named.map((symbol) => {
    const original = symbol.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
    const [says = ""] = displayPartsToString(original.getDocumentationComment(checker)).split(/(?<=\.)\s/);
    return {
      name: symbol.name,
      isType: (original.flags & SymbolFlags.Value) === 0,
      says: says.replace(/\s+/g, " "),
    };
  });
}
