/** Conditions that look like comparisons, but are none. */
import { certain, operatorOf, parentOf, partOf, type Rule } from "./tree.ts";

/** Assigning the result of a call, as in `while ((item = queue.pop()))`, is an idiom. */
const assignment: Rule = (node) =>
  operatorOf(node) === "=" &&
  partOf(parentOf(node), "test") === node &&
  (parentOf(node)!.type === "IfStatement" || partOf(node, "right")!.type === "Literal") &&
  partOf(node, "right")!.type !== "CallExpression" &&
  certain("`=` changes a variable. To compare two values, write `===`.");

const arrow: Rule = (node) =>
  node.type === "ArrowFunctionExpression" &&
  partOf(parentOf(node), "test") === node &&
  certain("`=>` makes a function, so this condition is always true. For “at least”, write `>=`.");

export const conditionRules = [assignment, arrow];
