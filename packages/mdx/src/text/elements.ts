import type { LessonProblem, Position } from "../model/ir.ts";
import type { TreeNode } from "../model/tree.ts";

/** An element of MDX, such as `<Slider name="delta" />`, on lines of its own or inside a paragraph. */
export type MdxElement = Extract<TreeNode, { type: "mdxJsxFlowElement" | "mdxJsxTextElement" }>;

export const isElement = (node: TreeNode): node is MdxElement =>
  node.type === "mdxJsxFlowElement" || node.type === "mdxJsxTextElement";

/** The attributes of an element whose values are known at build time, and their positions. */
export type Attributes = {
  readonly values: Readonly<Record<string, unknown>>;
  readonly places: Readonly<Record<string, Position>>;
};

type Expression = { readonly type: string; readonly [property: string]: unknown };

/**
 * Reads the attributes of an element: text, or in braces a number, a text, `true`, `false`, or a list of these. Reports values
 * that only the running page could compute, and attributes that occur twice. `allowsObjects` adds objects and `null`.
 */
export function readElement(
  element: MdxElement,
  file: string,
  { allowsObjects = false } = {},
): Attributes & { readonly problems: readonly LessonProblem[] } {
  const values: Record<string, unknown> = {};
  const places: Record<string, Position> = {};
  const problems: LessonProblem[] = [];
  for (const attribute of element.attributes) {
    const { line, column } = (attribute.position ?? element.position)!.start;
    const report = (message: string, hint: string) => problems.push({ file, line, column, message, hint });
    if (attribute.type === "mdxJsxExpressionAttribute") {
      report(`\`${element.name}\` has no attribute \`{...}\``, "Write each attribute with its name.");
      continue;
    }
    const { name, value } = attribute;
    if (Object.hasOwn(places, name)) report(`\`${name}\` is given twice`, "Remove one of the two.");
    places[name] = { line, column };
    if (value === null || value === undefined) values[name] = true;
    else if (typeof value === "string") values[name] = value;
    else {
      const [statement] = value.data?.estree?.body ?? [];
      const read = literal(
        statement?.type === "ExpressionStatement" ? (statement.expression as never) : null,
        allowsObjects,
      );
      if (read === null) {
        report(
          `the value of \`${name}\` is computed`,
          `Write a number, a text, \`true\`, \`false\`${allowsObjects ? ", an object" : ""} or a list of these in the braces: \`${name}={1}\`.`,
        );
      } else values[name] = read.value;
    }
  }
  return { values, places, problems };
}

/** Whether an attribute may be missing in the `values` only because `readElement` has refused it. */
export const isComputed = (
  name: PropertyKey | undefined,
  { attributes }: MdxElement,
  values: Attributes["values"],
): boolean =>
  name !== undefined &&
  !Object.hasOwn(values, name) &&
  attributes.some((one) => !("name" in one) || one.name === name);

/** The value of a literal expression; null if it would have to be computed. */
function literal(expression: Expression | null, allowsObjects = false): { readonly value: unknown } | null {
  switch (expression?.type) {
    case "Literal":
      if (allowsObjects && expression["raw"] === "null") return { value: null };
      return ["number", "string", "boolean"].includes(typeof expression["value"])
        ? { value: expression["value"] }
        : null;
    case "TemplateLiteral": {
      const [only, ...more] = expression["quasis"] as readonly { value: { cooked: string } }[];
      return more.length === 0 ? { value: only!.value.cooked } : null;
    }
    case "UnaryExpression": {
      const read = literal(expression["argument"] as Expression);
      return expression["operator"] === "-" && typeof read?.value === "number"
        ? { value: -read.value }
        : null;
    }
    case "ArrayExpression": {
      const items = (expression["elements"] as readonly (Expression | null)[]).map((item) =>
        literal(item, allowsObjects),
      );
      return items.every((item) => item !== null) ? { value: items.map(({ value }) => value) } : null;
    }
    case "ObjectExpression": {
      const entries = (expression["properties"] as readonly Expression[]).map(entryOf);
      return allowsObjects && entries.every((entry) => entry !== null)
        ? { value: Object.fromEntries(entries) }
        : null;
    }
    default:
      return null;
  }
}

/** The key and the value of a property; null if one of them would have to be computed. */
function entryOf({ type, computed, key, value }: Expression): readonly [string, unknown] | null {
  const read = type === "Property" && computed !== true ? literal(value as Expression, true) : null;
  return read && [String((key as Expression)["name"] ?? (key as Expression)["value"]), read.value];
}

/** The advice for a number in quotes; null for other mistakes. */
export function inBraces(issue: { readonly expected?: string }, name: string, value: unknown): string | null {
  const isNumber =
    /^(?:number|int)$/.test(issue.expected ?? "") &&
    typeof value === "string" &&
    /^-?\d+(?:\.\d+)?$/.test(value);
  return isNumber ? `Write the number in braces: \`${name}={${value}}\`.` : null;
}
