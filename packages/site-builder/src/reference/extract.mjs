// @ts-check
/** Makes the data of the API reference from the doc comments of the entry points that cells may import. */
import { createRequire } from "node:module";
import { basename, dirname, join } from "node:path";
import { ts } from "../cell-modules/compiler.mjs";
import { originalOf, programOf } from "../cell-modules/module-exports.mjs";
import { providedFile } from "../cell-modules/provided.mjs";
import { headerOf } from "./comments.mjs";
import { describe } from "./describe.mjs";
import { withImports } from "./example-imports.mjs";

/**
 * @typedef {import("../../../../apps/site/src/docs/model.ts").EntryPoint} EntryPoint
 * @typedef {import("typescript").Symbol} Symbol
 * @typedef {import("typescript").Node} Node
 * @typedef {{ module: string | null, slug: string, symbols: Map<string, Symbol> }} Found
 */

const { resolve: locate } = createRequire(import.meta.url);

/** Examples may use the names of these entry points, and of their own, without importing them. */
const common = ["simulation", "checkers", "protocols/ping"];

/**
 * @param {readonly string[]} doors
 * @param {import("typescript").Program} [program]
 * @returns {EntryPoint[]}
 */
export function referenceOf(doors, program = programOf(doors)) {
  const checker = program.getTypeChecker();
  /** @param {string} file */
  const sourceOf = (file) => /** @type {import("typescript").SourceFile} */ (program.getSourceFile(file));
  /** @param {readonly Symbol[]} symbols */
  const byName = (symbols) => new Map(symbols.map((symbol) => [symbol.name, originalOf(checker, symbol)]));

  const globals = checker
    .getSymbolsInScope(sourceOf(providedFile), ts.SymbolFlags.Value | ts.SymbolFlags.Type)
    .filter(({ declarations }) => declarations?.[0]?.getSourceFile() === sourceOf(providedFile));
  /** @type {Found[]} */
  const found = [
    { module: null, slug: "globals", symbols: byName(globals) },
    ...doors.map((door) => {
      const module = /** @type {Symbol} */ (checker.getSymbolAtLocation(sourceOf(locate(door))));
      const slug = door.slice("@lightcone/".length);
      return { module: door.slice(1), slug, symbols: byName(checker.getExportsOfModule(module)) };
    }),
  ];

  return found.map((own) => {
    const near = [own, ...common.flatMap((slug) => found.filter((each) => each.slug === slug))];
    const offers = near.flatMap(({ module, symbols }) => {
      const kinds = [...symbols].map(([name, { flags }]) => [
        name,
        { isType: !(flags & ts.SymbolFlags.Value) },
      ]);
      return module === null
        ? []
        : [{ module, names: new Map(/** @type {[string, { isType: boolean }][]} */ (kinds)) }];
    });
    const items = [...own.symbols].map(([name, symbol]) => {
      const item = describe(checker, name, symbol);
      if (symbol.name !== name && own.symbols.get(symbol.name) === symbol)
        return {
          ...item,
          signature: "",
          comment: "",
          members: [],
          examples: [],
          links: {},
          aliasOf: symbol.name,
        };
      const examples = item.examples.map((example) => withImports(example, offers));
      return { ...item, examples, links: linksOf(checker, item, symbol, [...near, ...found]), aliasOf: null };
    });
    if (own.module === null)
      return { module: null, slug: own.slug, comment: headerOf(sourceOf(providedFile)), items };

    // The header of a protocol's main file says what the protocol is, and what it leaves out.
    const index = locate(`@${own.module}`);
    const main = join(dirname(index), `${basename(dirname(index))}.ts`);
    const headers = [index, main].flatMap((file) =>
      program.getSourceFile(file) ? headerOf(sourceOf(file)) : [],
    );
    const comment = headers.find((header) => header.includes(" ")) ?? "";
    return { module: own.module, slug: own.slug, comment, items };
  });
}

/**
 * The addresses of the types that an item names. An inferred type has no syntax, so its name is looked up in the nearest entry point.
 * @param {import("typescript").TypeChecker} checker
 * @param {ReturnType<typeof describe>} item
 * @param {Symbol} symbol
 * @param {readonly Found[]} places The nearest come first.
 */
function linksOf(checker, { name, signature, members }, symbol, places) {
  /** @type {Map<string, Symbol>} */
  const written = new Map();
  /** @param {Node} node */
  const visit = (node) => {
    if (ts.isBlock(node)) return;
    const named = ts.isTypeReferenceNode(node) && checker.getSymbolAtLocation(node.typeName);
    if (named) written.set(node.typeName.getText(), originalOf(checker, named));
    ts.forEachChild(node, visit);
  };
  symbol.declarations?.forEach(visit);

  const code = [signature, ...members.map(({ type }) => type)].join(" ").replace(/"[^"]*"/g, "");
  const links = [...new Set(code.match(/\b[A-Z]\w+/g))].flatMap((word) => {
    const meant = written.get(word);
    const place = meant
      ? places.find(({ symbols }) => symbols.get(word) === meant)
      : places.slice(0, 3).find(({ symbols }) => symbols.has(word));
    return place === undefined || word === name ? [] : [[word, `${place.slug}/#${word}`]];
  });
  return /** @type {Record<string, string>} */ (Object.fromEntries(links));
}
