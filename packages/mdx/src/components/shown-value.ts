/** A node of the code in braces, as the parser of MDX gives it (ESTree). */
export type CodeNode = { readonly type: string; readonly [property: string]: unknown };

/** The names that code in a lesson's text can use without defining them. They are the same on every machine. */
export const standardNames: readonly string[] = [
  ...[
    "Array",
    "BigInt",
    "Boolean",
    "Date",
    "Error",
    "Infinity",
    "Intl",
    "JSON",
    "Map",
    "Math",
    "NaN",
    "Number",
  ],
  ...[
    "Object",
    "RegExp",
    "Set",
    "String",
    "Symbol",
    "isFinite",
    "isNaN",
    "parseFloat",
    "parseInt",
    "undefined",
  ],
];

/**
 * How a page shows code that was probably meant as text: it shows `{1, 2}` as 2. Null if the code may be intended.
 */
export function valueShown(statement: CodeNode | undefined): string | null {
  const expression = statement?.["expression"] as CodeNode | undefined;
  switch (expression?.type) {
    case "Literal":
      return typeof expression["value"] === "string" ? null : literal(expression);
    case "SequenceExpression": {
      const last = (expression["expressions"] as readonly CodeNode[]).at(-1)!;
      return last.type === "Literal" ? literal(last) : null;
    }
    case "ArrayExpression": {
      const items = expression["elements"] as readonly (CodeNode | null)[];
      const isText = items.every((item) => item?.type === "Literal");
      return isText ? `shows only \`${items.map((item) => String(item!["value"])).join("")}\`` : null;
    }
    case "Identifier":
      return standardNames.includes(String(expression["name"])) ? "shows nothing" : null;
    case "ArrowFunctionExpression":
    case "FunctionExpression":
      return "shows nothing";
    case "ObjectExpression":
    case "NewExpression":
    case "ThisExpression":
    case "AwaitExpression":
      return "cannot show its value";
    default:
      return null;
  }
}

const literal = ({ value, raw }: CodeNode): string =>
  typeof value === "boolean" || value === null ? "shows nothing" : `shows only \`${String(raw)}\``;
