import { getChild, getName, type Node } from "../syntax.ts";
import {
  getAncestors,
  createCertainHint,
  getFieldName,
  createLikelyHint,
  getMethodName,
  getOperator,
  getParent,
  getDescendant,
  type Rule,
  type Tree,
  findUses,
  getInitialValue,
} from "./tree.ts";

const isSize = (node: Node | null) => /^(length|size)$/.test(getFieldName(node));
const isCount = (node: Node, tree: Tree) =>
  isSize(node) ||
  /^(n|nodes|size|count|total)$/.test(getName(node)) ||
  (node.type === "Identifier" && isSize(getInitialValue(tree.findDeclaration(node))));

const isRounded = (node: Node) =>
  getAncestors(node).some(
    (outer) =>
      /^(floor|ceil|trunc|round|slice|at)$/.test(getMethodName(outer)) ||
      /^(\||~|>>>?)$/.test(getOperator(outer)),
  );

/** `votes > n / 2` is right with any division. `n / 2 + 1` and an index need integer division. */
const checkDivision: Rule = (node, tree) => {
  if (getOperator(node) !== "/" || getDescendant(node, "right")?.type !== "Literal" || isRounded(node))
    return null;
  const variable = getDescendant(getParent(node), "id");
  const dividesCount = isCount(getChild(node, "left")!, tree) || getOperator(getChild(node, "left")) === "+";
  const needsInteger = (use: Node) => {
    const parent = getParent(use)!;
    const addsOne =
      getOperator(parent) === "+" &&
      ["left", "right"].some((side) => getChild(parent, side)?.["value"] === 1);
    return !isRounded(use) && (parent["property"] === use || (addsOne && dividesCount));
  };
  // An even length has an exact half.
  const testsParity = () => tree.nodes.some((other) => getOperator(other) === "%");
  return (
    (variable ? findUses(variable, tree) : [node]).some(needsInteger) &&
    !testsParity() &&
    createLikelyHint("`/` does not round: `3 / 2` is 1.5. For integer division, write `Math.floor(a / b)`.")
  );
};

const isOrder = (node: Node | null) => /^[<>]=?$/.test(getOperator(node));

const checkChainedComparison: Rule = (node) =>
  isOrder(node) &&
  isOrder(getChild(node, "left")) &&
  createCertainHint("Comparisons cannot be chained. Write `a < b && b < c`.");

export const numberRules = [checkDivision, checkChainedComparison];
