import { Parser } from "acorn";
import { tsPlugin } from "@sveltejs/acorn-typescript";
import { findFurthestError } from "./furthest-error.ts";

/** A node of the syntax tree: ESTree, plus the TypeScript nodes of `@sveltejs/acorn-typescript`. */
export type Node = {
  readonly type: string;
  /** Offsets in the source: the node is `source.slice(start, end)`. */
  readonly start: number;
  readonly end: number;
  readonly loc: { readonly start: { readonly line: number; readonly column: number } };
  readonly [property: string]: unknown;
};

/** A position in the source of a cell. Line and column count from 1. */
export type Position = { readonly line: number; readonly column: number };

const TypeScript = Parser.extend(tsPlugin());

/** Parses a cell. Throws acorn's SyntaxError, which has a `loc`. */
export function parseProgram(source: string): Node {
  const options = { ecmaVersion: "latest", sourceType: "module", locations: true } as const;
  try {
    return TypeScript.parse(source, options) as unknown as Node;
  } catch (error) {
    throw findFurthestError(TypeScript, source, options) ?? error;
  }
}

export const getPosition = (node: Node): Position => ({
  line: node.loc.start.line,
  column: node.loc.start.column + 1,
});

const isNode = (value: unknown): value is Node =>
  typeof value === "object" && value !== null && typeof (value as Node).type === "string";

/** The node in a property, or null. */
export function getChild(node: Node, property: string): Node | null {
  const value = node[property];
  return isNode(value) ? value : null;
}

/** The nodes in a property that contains one or several. Holes of arrays are left out. */
export function getChildren(node: Node, property: string): readonly Node[] {
  const value = node[property];
  return Array.isArray(value) ? value.filter(isNode) : isNode(value) ? [value] : [];
}

/** The name of an identifier; an empty string for any other node. */
export const getName = (node: Node | null): string =>
  typeof node?.["name"] === "string" ? node["name"] : "";
