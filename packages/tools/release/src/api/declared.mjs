// @ts-check
/** Reads the code from API Extractor, in which each declaration has a name of its own. */
import { createRequire } from "node:module";

/** @import { ModuleBlock, NamedExports, Node, SourceFile, Statement } from "typescript" */

/** @type {typeof import("typescript")} */
const ts = createRequire(import.meta.url)("typescript");

/** @typedef {object} Declared
 * @property {boolean} isValue
 * @property {[exported: string, declared: string][]} members What a namespace exports, sorted by name.
 * @property {(rename: (name: string) => string, ownName: string) => string[]} print Its statements, such as the overloads of a
 *   function. `rename` gives the text for each declaration that they refer to.
 */

/**
 * @param {string} code
 * @returns {{ imports: string[], declared: Map<string, Declared> }} The imports of other packages, and the declarations by name.
 */
export function readDeclared(code) {
  const source = ts.createSourceFile("all.d.ts", code, ts.ScriptTarget.Latest, true);
  const print = printerOf(source);
  /** @type {Map<string, Statement[]>} */
  const byName = new Map();
  for (const statement of source.statements) {
    const name = nameOf(statement)?.getText();
    if (name !== undefined) byName.set(name, [...(byName.get(name) ?? []), statement]);
  }
  /** @type {Map<string, Declared>} */
  const declared = new Map();
  for (const [name, statements] of byName)
    declared.set(name, {
      isValue: statements.some(
        (each) => !ts.isTypeAliasDeclaration(each) && !ts.isInterfaceDeclaration(each),
      ),
      members: statements.flatMap(membersOf),
      print: (rename, ownName) => statements.map((statement) => print(statement, rename, ownName)),
    });
  return {
    imports: source.statements.filter(ts.isImportDeclaration).map((each) => each.getText()),
    declared,
  };
}

/** @param {Statement} statement */
function nameOf(statement) {
  const node = ts.isVariableStatement(statement) ? statement.declarationList.declarations[0] : statement;
  return ts.getNameOfDeclaration(/** @type {import("typescript").DeclarationStatement} */ (node));
}

/** @param {Statement} statement @returns {Declared["members"]} */
function membersOf(statement) {
  if (!ts.isModuleDeclaration(statement)) return [];
  return /** @type {ModuleBlock} */ (statement.body).statements
    .filter(ts.isExportDeclaration)
    .flatMap(({ exportClause }) => /** @type {NamedExports} */ (exportClause).elements)
    .map(({ name, propertyName = name }) => /** @type {[string, string]} */ ([name.text, propertyName.text]))
    .toSorted(([a], [b]) => (a < b ? -1 : 1));
}

/** @param {SourceFile} source */
function printerOf(source) {
  const options = { noLib: true, noResolve: true, types: [] };
  const host = { ...ts.createCompilerHost(options), getSourceFile: () => source };
  const checker = ts.createProgram([source.fileName], options, host).getTypeChecker();

  /** Fields and type parameters may have the same name as a declaration. @param {Node} node */
  function refersToDeclaration(node) {
    const first = checker.getSymbolAtLocation(node)?.declarations?.[0];
    if (first === undefined) return false;
    return (ts.isVariableDeclaration(first) ? first.parent.parent : first).parent === source;
  }

  /** @param {Statement} statement @param {(name: string) => string} rename @param {string} ownName */
  return (statement, rename, ownName) => {
    const own = nameOf(statement);
    /** @param {unknown} _hint @param {Node} node */
    function substituteNode(_hint, node) {
      if (node === own) return ts.factory.createIdentifier(ownName);
      const isRenamed = ts.isIdentifier(node) && refersToDeclaration(node);
      return isRenamed ? ts.factory.createIdentifier(rename(node.text)) : node;
    }
    return ts
      .createPrinter({ removeComments: true, newLine: ts.NewLineKind.LineFeed }, { substituteNode })
      .printNode(ts.EmitHint.Unspecified, statement, source);
  };
}
