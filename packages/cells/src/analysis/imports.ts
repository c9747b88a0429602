import { getChild, getChildren, getName, getPosition, type Node, type Position } from "./syntax.ts";

export type ImportedName = Position & {
  /** The name in the module: `*` for the whole module, `default` for its default export. */
  readonly imported: string;
  /** The name in the cell. */
  readonly local: string;
  /** Whether the cell uses the name only in types, so that it does not exist at run time. */
  readonly isTypeOnly: boolean;
};

/** An import statement. `start` and `end` are offsets in the source. */
export type Import = Position & {
  readonly module: string;
  readonly names: readonly ImportedName[];
  readonly start: number;
  readonly end: number;
};

/** The imports of a program. `valuesUsed` are the names that it uses as values. */
export const findImports = (program: Node, valuesUsed: ReadonlySet<string>): Import[] =>
  getChildren(program, "body")
    .filter((statement) => statement.type === "ImportDeclaration")
    .map((statement) => ({
      module: String(getChild(statement, "source")?.["value"]),
      names: getChildren(statement, "specifiers").map((specifier): ImportedName => {
        const local = getName(getChild(specifier, "local"));
        const isDeclaredType = [statement, specifier].some((node) => node["importKind"] === "type");
        return {
          imported: getImportedName(specifier),
          local,
          isTypeOnly: isDeclaredType || !valuesUsed.has(local),
          ...getPosition(specifier),
        };
      }),
      start: statement.start,
      end: statement.end,
      ...getPosition(statement),
    }));

function getImportedName(specifier: Node): string {
  if (specifier.type === "ImportNamespaceSpecifier") return "*";
  if (specifier.type === "ImportDefaultSpecifier") return "default";
  const imported = getChild(specifier, "imported");
  return getName(imported) || String(imported?.["value"]);
}
