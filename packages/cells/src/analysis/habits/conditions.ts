/** Conditions that look like comparisons, but are none. */
import { createCertainHint, getOperator, getParent, getDescendant, type Rule } from "./tree.ts";

/** Assigning the result of a call, as in `while ((item = queue.pop()))`, is an idiom. */
const checkAssignment: Rule = (node) =>
  getOperator(node) === "=" &&
  getDescendant(getParent(node), "test") === node &&
  (getParent(node)!.type === "IfStatement" || getDescendant(node, "right")!.type === "Literal") &&
  getDescendant(node, "right")!.type !== "CallExpression" &&
  createCertainHint("`=` changes a variable. To compare two values, write `===`.");

const checkArrow: Rule = (node) =>
  node.type === "ArrowFunctionExpression" &&
  getDescendant(getParent(node), "test") === node &&
  createCertainHint("`=>` makes a function, so this condition is always true. For “at least”, write `>=`.");

export const conditionRules = [checkAssignment, checkArrow];
