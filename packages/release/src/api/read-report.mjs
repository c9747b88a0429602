// @ts-check
/** Turns reports back into declarations, so that the compiler can say which members their types have. */
import { createRequire } from "node:module";

/** @import { SourceFile, Symbol as TsSymbol } from "typescript" */

/** @type {typeof import("typescript")} */
const ts = createRequire(import.meta.url)("typescript");

/** @typedef {{ symbol: TsSymbol, isValue: boolean, isRecommended: boolean }} Export */

/** @typedef {Map<string, Export>} Exports By names such as `checkers/drill.Drill`. */

/**
 * @param {readonly string[]} reports
 * @returns {{ checker: import("typescript").TypeChecker, exports: Exports[] }}
 */
export function readReports(reports) {
  const sections = reports.map(sectionsOf);
  const files = sections.map((all, i) =>
    ts.createSourceFile(`${i}.d.ts`, codeOf(all), ts.ScriptTarget.Latest),
  );
  const options = { strict: true, lib: ["lib.es2023.d.ts"], types: [] };
  const host = ts.createCompilerHost(options);
  const program = ts.createProgram(
    files.map(({ fileName }) => fileName),
    options,
    {
      ...host,
      getSourceFile: (name, target) =>
        files.find(({ fileName }) => fileName === name) ?? host.getSourceFile(name, target),
    },
  );
  const checker = program.getTypeChecker();
  return { checker, exports: files.map((file, i) => exportsOf(checker, file, sections[i] ?? [])) };
}

/** @typedef {{ prefix: string, isRecommended: boolean, text: string }} Section */

/** @param {string} report @returns {Section[]} */
const sectionsOf = (report) =>
  report
    .replaceAll("\r\n", "\n")
    .split(/^# (?:lightcone\/)?/m)
    .slice(1)
    .map((part) => {
      const [title = "", ...lines] = part.split("\n");
      const [prefix = "", remark] = title.split(" ");
      return { prefix, isRecommended: remark === undefined, text: lines.join("\n") };
    });

/** Each section becomes a namespace, which exports all its declarations. @param {readonly Section[]} sections */
function codeOf(sections) {
  const prefixes = sections.map(({ prefix }) => prefix);
  const qualified = new RegExp(`(?<![\\w"/.-])(${prefixes.join("|")})\\.(?=[\\w$])`, "g");
  const namespaces = sections.map(({ prefix, text }, i) => {
    const body = text
      .replace(/^(?:export (?:\(only as a type\) )?)?((?:[a-z]+ )*)[\w/-]+\.(?=[\w$])/gm, "export $1")
      .replace(/^( *export) (?=[\w$]+ = )/gm, "$1 import ")
      // Inside a namespace, `import Date = Date` would refer to itself.
      .replace(/^( +export import [\w$]+ = )(?=[\w$]+;)/gm, `$1${prefix}.`)
      .replace(qualified, (_, found) => `$${prefixes.indexOf(found)}.`);
    return `declare namespace $${i} {\n${body}}\n`;
  });
  return `${namespaces.join("")}export {};`;
}

/** @param {import("typescript").TypeChecker} checker @param {SourceFile} file @param {readonly Section[]} sections */
function exportsOf(checker, file, sections) {
  /** @type {Exports} */
  const exports = new Map();
  const namespaces = file.statements.filter(ts.isModuleDeclaration);
  for (const [i, { prefix, isRecommended, text }] of sections.entries()) {
    const namespace = namespaces[i] && checker.getSymbolAtLocation(namespaces[i].name);
    for (const [, onlyAsType, name = ""] of text.matchAll(/^export (\(.*?\) )?[\w /-]+\.([\w$]+)/gm)) {
      const found = namespace && checker.tryGetMemberInModuleExports(name, namespace);
      if (found === undefined) throw new Error(`The declaration of ${prefix}.${name} cannot be read.`);
      const symbol = found.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(found) : found;
      const isValue = !onlyAsType && (symbol.flags & ts.SymbolFlags.Value) !== 0;
      exports.set(`${prefix}.${name}`, { symbol, isValue, isRecommended });
    }
  }
  return exports;
}
