/** Blocks that are marked only by their indentation, as in Python. */
import { getChild, getChildren, type Node } from "../syntax.ts";
import { createLikelyHint, getParent, type Rule } from "./tree.ts";

const keywords: Readonly<Record<string, string>> = {
  IfStatement: "if",
  WhileStatement: "while",
  ForStatement: "for",
  ForInStatement: "for",
  ForOfStatement: "for",
};

/** Finds a statement that is indented like the body before it, but does not belong to it. */
const checkBraces: Rule = (node) => {
  const previous = getPreviousStatement(node);
  if (previous === undefined) return null;
  const { line, column } = node.loc.start;
  if (column <= previous.loc.start.column) return null;
  for (let owner = previous; owner.type in keywords; owner = getLastBody(owner)) {
    const body = getLastBody(owner);
    const { start } = body.loc;
    const isBelow = start.line > owner.loc.start.line && start.line < line;
    if (body.type === "BlockStatement" || !isBelow || start.column !== column) continue;
    const keyword = body === getChild(owner, "alternate") ? "else" : keywords[owner.type]!;
    return createLikelyHint(
      `This line is outside the \`${keyword}\`. Without braces, only the first statement (line ${start.line}) belongs to it. Put \`{\` and \`}\` around the indented lines.`,
    );
  }
  return null;
};

function getPreviousStatement(node: Node): Node | undefined {
  const parent = getParent(node);
  if (parent === null || node.type === "EmptyStatement") return undefined;
  const statements = getChildren(parent, parent.type === "SwitchCase" ? "consequent" : "body");
  return statements[statements.indexOf(node) - 1];
}

const getLastBody = (owner: Node): Node =>
  getChild(owner, "alternate") ?? getChild(owner, "consequent") ?? getChild(owner, "body")!;

export const blockRules = [checkBraces];
