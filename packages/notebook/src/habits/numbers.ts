import { child, nameOf, type Node } from "../syntax.ts";
import {
  ancestorsOf,
  certain,
  fieldOf,
  likely,
  methodOf,
  operatorOf,
  parentOf,
  partOf,
  type Rule,
  type Tree,
  usesOf,
  valueOf,
} from "./tree.ts";

const isSize = (node: Node | null) => /^(length|size)$/.test(fieldOf(node));
const isCount = (node: Node, tree: Tree) =>
  isSize(node) ||
  /^(n|nodes|size|count|total)$/.test(nameOf(node)) ||
  (node.type === "Identifier" && isSize(valueOf(tree.declarationOf(node))));

const isRounded = (node: Node) =>
  ancestorsOf(node).some(
    (outer) =>
      /^(floor|ceil|trunc|round|slice|at)$/.test(methodOf(outer)) || /^(\||~|>>>?)$/.test(operatorOf(outer)),
  );

/** `votes > n / 2` is right with any division. `n / 2 + 1` and an index need integer division. */
const division: Rule = (node, tree) => {
  if (operatorOf(node) !== "/" || partOf(node, "right")?.type !== "Literal" || isRounded(node)) return null;
  const variable = partOf(parentOf(node), "id");
  const dividesCount = isCount(child(node, "left")!, tree) || operatorOf(child(node, "left")) === "+";
  const needsInteger = (use: Node) => {
    const parent = parentOf(use)!;
    const addsOne =
      operatorOf(parent) === "+" && ["left", "right"].some((side) => child(parent, side)?.["value"] === 1);
    return !isRounded(use) && (parent["property"] === use || (addsOne && dividesCount));
  };
  // An even length has an exact half.
  const testsParity = () => tree.nodes.some((other) => operatorOf(other) === "%");
  return (
    (variable ? usesOf(variable, tree) : [node]).some(needsInteger) &&
    !testsParity() &&
    likely("`/` does not round: `3 / 2` is 1.5. For integer division, write `Math.floor(a / b)`.")
  );
};

const isOrder = (node: Node | null) => /^[<>]=?$/.test(operatorOf(node));

const chainedComparison: Rule = (node) =>
  isOrder(node) &&
  isOrder(child(node, "left")) &&
  certain("Comparisons cannot be chained. Write `a < b && b < c`.");

export const numberRules = [division, chainedComparison];
