/**
 * The components that a lesson defines with `export`. They go into its bundle like imported ones, so that they can have state and
 * handlers. So does all other code of the text that needs them or an import; the server evaluates the rest.
 */
import { visit } from "unist-util-visit";
import { namesIn } from "./code-names.ts";
import type { CodeNode } from "./shown-value.ts";
import { allElements } from "../text/element-names.ts";
import type { LessonProblem, Position } from "../model/ir.ts";
import type { Tree } from "../model/tree.ts";
import { codeBlocksOf, importedNames, type Statement } from "./read-imports.ts";
import type { ComponentDefinitions } from "../model/components.ts";

/** Code for the module of the definitions, with its place in the lesson. */
type Piece = { readonly code: string; readonly position: Position };

/** The names that a lesson defines, and the statements that only its bundle can run. */
export function definitionsIn(tree: Tree) {
  const statements = codeBlocksOf(tree).flatMap(({ data }) => data!.estree!.body);
  const declared = new Set(statements.flatMap(declaredBy));
  const elements = elementsIn(tree);
  // A definition with the name of a standard element replaces that element on the server.
  const components = new Set(
    [...declared].filter((name) => /^[A-Z]/.test(name) && elements.has(name) && !allElements.includes(name)),
  );
  const moved = dependentsOf([...components, ...importedNames(tree)], statements);
  for (const statement of statements)
    if (importsReact(statement) || declaredBy(statement).some((name) => components.has(name)))
      moved.add(statement);
  const movedNames = new Set([...moved].flatMap(declaredBy));
  const needsBundle = (code: unknown) => {
    const { used, elements } = namesIn(code as CodeNode);
    return [...used, ...elements].some((name) => movedNames.has(name));
  };
  return { declared, components, moved, movedNames, needsBundle };
}

/** The same, and takes these statements out of the tree. `pieces` has all statements, because they may need each other. */
export function takeDefinitions(tree: Tree, file: string) {
  const definitions = definitionsIn(tree);
  const { declared, moved } = definitions;
  const imported = importedNames(tree);
  const isKnown = (name: string) => declared.has(name) || imported.includes(name);
  const pieces: Piece[] = [];
  const problems: LessonProblem[] = [];
  let first: Position | undefined;
  for (const { data, value, position } of codeBlocksOf(tree)) {
    const module = data!.estree!;
    for (const statement of module.body) {
      const [start, end] = statement.range!.map((offset) => offset - position!.start.offset!);
      pieces.push({ code: value.slice(start, end), position: startOf(statement) });
      if (!moved.has(statement)) continue;
      first ??= startOf(statement);
      const words = complaintAbout(statement, isKnown);
      if (words !== null) problems.push({ file, ...startOf(statement), ...words });
    }
    module.body = module.body.filter((statement) => !moved.has(statement));
  }
  return { ...definitions, isKnown, pieces, position: first, problems };
}

const importsReact = (statement: Statement) =>
  statement.type === "ImportDeclaration" && statement.source.value === "react";

const startOf = ({ loc }: Statement): Position => ({ line: loc!.start.line, column: loc!.start.column + 1 });

function declaredBy(statement: Statement): readonly string[] {
  if (importsReact(statement)) return namesIn(statement as unknown as CodeNode).bound;
  const declaration = statement.type === "ExportNamedDeclaration" ? statement.declaration : null;
  if (!declaration) return [];
  const parts = declaration.type === "VariableDeclaration" ? declaration.declarations : [declaration];
  return parts.flatMap(({ id }) => namesIn({ type: "VariableDeclarator", id }).bound);
}

/** The names of all elements in the text and in its code. `<Kit.Rule>` counts as `Kit`. */
function elementsIn(tree: Tree): ReadonlySet<string> {
  const names = new Set<string>();
  const addFrom = (part: { readonly data?: object | undefined } | string | null | undefined) => {
    for (const name of namesIn(Object(Object(part).data).estree).elements) names.add(name);
  };
  visit(tree, (node) => {
    addFrom(node);
    if (!("attributes" in node)) return;
    names.add(node.name?.split(".")[0] ?? "");
    for (const attribute of node.attributes) [attribute, attribute.value].forEach(addFrom);
  });
  return names;
}

/** The exports that need one of these names, directly or not. */
function dependentsOf(names: readonly string[], statements: readonly Statement[]): Set<Statement> {
  const uses = statements
    .filter(({ type }) => type === "ExportNamedDeclaration")
    .flatMap((statement) => {
      const { used, elements } = namesIn(statement as unknown as CodeNode);
      return [...used, ...elements].map((name) => ({ name, statement }));
    });
  const usesByName = Map.groupBy(uses, ({ name }) => name);
  const found = new Set<Statement>();
  const waiting = new Set(names);
  for (const name of waiting)
    for (const { statement } of usesByName.get(name) ?? []) {
      found.add(statement);
      for (const each of declaredBy(statement)) waiting.add(each);
    }
  return found;
}

function complaintAbout(statement: Statement, isKnown: (name: string) => boolean) {
  if (declaredBy(statement).includes("Cell"))
    return { message: "lessons already have an element `Cell`", hint: "Name yours `MyCell`." };
  return elementComplaint(statement, isKnown);
}

/** The mistake of code for the bundle that has an element which it cannot reach; null if it has none. */
export function elementComplaint(
  code: unknown,
  isKnown: (name: string) => boolean,
): Pick<LessonProblem, "message" | "hint"> | null {
  const { elements, bound } = namesIn(code as CodeNode);
  const name = elements.find((each) => /^[A-Z]/.test(each) && !isKnown(each) && !bound.includes(each));
  if (name === undefined) return null;
  return allElements.includes(name)
    ? {
        message: `the code of a component cannot use the element \`${name}\``,
        hint: `Write \`<${name}>\` in the text, between the tags of your component, and render \`children\` there.`,
      }
    : { message: `there is no element \`${name}\``, hint: "Define it with `export const`, or import it." };
}

/** Joins the pieces, each on its line of the lesson, so that the messages of the bundler and of React name that line. */
export function moduleOf(pieces: readonly Piece[]): ComponentDefinitions["code"] {
  let module = "";
  let line = 1;
  for (const { code, position } of pieces.toSorted((a, b) => a.position.line - b.position.line)) {
    const gap = Math.max(0, position.line - line);
    module += "\n".repeat(gap) + code;
    line += gap + code.split("\n").length - 1;
  }
  return module;
}
