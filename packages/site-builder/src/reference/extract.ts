/** Makes the data of the API reference from the doc comments of the entry points that cells may import. */
import { basename, dirname, join } from "node:path";
import type { Symbol as TsSymbol, Node, Program, SourceFile, TypeChecker } from "typescript";
import { ts } from "../cell-modules/compiler.ts";
import { originalOf, programOf } from "../cell-modules/module-exports.ts";
import { providedFile } from "../cell-modules/provided.ts";
import { headerOf } from "./comments.ts";
import { describe } from "./describe.ts";
import { withImports } from "./example-imports.ts";
import type { EntryPoint } from "./model.ts";
import { locateModule } from "../cell-modules/locate-module.ts";

type Found = { module: string | null; slug: string; symbols: Map<string, TsSymbol> };

/** Examples may use the names of these entry points, and of their own, without importing them. */
const common = ["simulation", "checkers", "protocols/ping"];

export function referenceOf(names: readonly string[], program: Program = programOf(names)): EntryPoint[] {
  const checker = program.getTypeChecker();
  const sourceOf = (file: string) => program.getSourceFile(file) as SourceFile;
  const byName = (symbols: readonly TsSymbol[]) =>
    new Map(symbols.map((symbol) => [symbol.name, originalOf(checker, symbol)]));

  const globals = checker
    .getSymbolsInScope(sourceOf(providedFile), ts.SymbolFlags.Value | ts.SymbolFlags.Type)
    .filter(({ declarations }) => declarations?.[0]?.getSourceFile() === sourceOf(providedFile));
  const found: Found[] = [
    { module: null, slug: "globals", symbols: byName(globals) },
    ...names.map((name) => {
      const module = checker.getSymbolAtLocation(sourceOf(locateModule(name))) as TsSymbol;
      const slug = name.slice("lightcone/".length);
      return { module: name, slug, symbols: byName(checker.getExportsOfModule(module)) };
    }),
  ];

  return found.map((own) => {
    const near = [own, ...common.flatMap((slug) => found.filter((each) => each.slug === slug))];
    const offers = near.flatMap(({ module, symbols }) => {
      const kinds = [...symbols].map(([name, { flags }]) => [
        name,
        { isType: !(flags & ts.SymbolFlags.Value) },
      ]);
      return module === null ? [] : [{ module, names: new Map(kinds as [string, { isType: boolean }][]) }];
    });
    const items = [...own.symbols].map(([name, symbol]) => {
      const item = describe(checker, name, symbol);
      const examples = item.examples.map((example) => withImports(example, offers));
      return { ...item, examples, links: linksOf(checker, item, symbol, [...near, ...found]) };
    });
    if (own.module === null)
      return { module: null, slug: own.slug, comment: headerOf(sourceOf(providedFile)), items };

    // The header of a protocol's main file says what the protocol is, and what it leaves out.
    const index = locateModule(own.module);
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
 * @param places The nearest come first.
 */
function linksOf(
  checker: TypeChecker,
  { name, signature, members }: ReturnType<typeof describe>,
  symbol: TsSymbol,
  places: readonly Found[],
) {
  const written = new Map<string, TsSymbol>();
  const visit = (node: Node) => {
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
  return Object.fromEntries(links) as Record<string, string>;
}
