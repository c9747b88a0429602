/** Habits from Python's library `requests`, which `fetch` silently ignores. */
import { getChild, getName } from "../syntax.ts";
import {
  createCertainHint,
  getFieldName,
  createLikelyHint,
  getParent,
  getDescendant,
  type Rule,
} from "./tree.ts";
import { createLookup } from "./vocabulary.ts";

const options = createLookup({
  timeout: "signal: AbortSignal.timeout(ms)",
  "json data": "body: JSON.stringify(value)",
});

/** How the options of `fetch` say what this keyword says in Python. */
export const translateFetchOption = (keyword: string): string => options.get(keyword) ?? `${keyword}: …`;

const checkForeignOption: Rule = (node, tree) => {
  const name = node.type === "Property" && !node["computed"] ? getName(getChild(node, "key")) : "";
  if (!tree.hasServices || !options.has(name)) return null;
  const message = `\`fetch\` ignores the option \`${name}\`. Write \`${options.get(name)}\`.`;
  const callee = getDescendant(getParent(getParent(node)), "callee");
  if (getName(callee) === "fetch" && tree.findDeclaration(callee!) === null)
    return createCertainHint(message);
  // Options often reach `fetch` through a variable or a helper.
  const isUnread = tree.named(name).every((use) => getParent(getParent(use))?.type === "ObjectExpression");
  return name === "timeout" && isUnread && callee?.type !== "MemberExpression" && createLikelyHint(message);
};

const fields = createLookup({
  "status_code statusCode": "response.status",
  raise_for_status: 'if (!response.ok) throw new Error("message")',
});

const checkForeignField: Rule = (node, tree) => {
  const name = getFieldName(node);
  if (!tree.hasServices || !fields.has(name)) return null;
  const isOwn = tree.named(name).some((use) => getParent(use)!["key"] === use);
  return !isOwn && createLikelyHint(`A response has no \`${name}\`. Write \`${fields.get(name)}\`.`);
};

export const requestRules = [checkForeignOption, checkForeignField];
