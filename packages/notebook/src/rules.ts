import { child, children, nameOf, positionOf, type Node, type Position } from "./syntax.ts";

/** The reason why a source is not a valid cell, in words for its author. */
export type CellProblem = Position & {
  /** Says what is wrong, in one sentence. */
  readonly message: string;
  /** How to fix it, or null. */
  readonly hint: string | null;
};

/** What the author calls the code. The files of a lab run as cells. */
export type Unit = "cell" | "file";

type Refusal = Readonly<Record<Unit, Omit<CellProblem, keyof Position>>>;

const refusal = (message: string, hint: string, inFile = message): Refusal => ({
  cell: { message, hint },
  file: { message: inFile, hint },
});

export const exported: Refusal = {
  cell: {
    message: "A cell has no exports.",
    hint: "Remove `export`: other cells can already use every name that this cell declares at its top level.",
  },
  file: {
    message: "This export names nothing that the file defines.",
    hint: "Write `export const NAME = ...`.",
  },
};
const awaited = refusal(
  "There is nothing to await in a cell.",
  "A simulation runs in virtual time and returns its result at once: call it without `await`.",
  "There is nothing to await in a file.",
);
const declared = refusal(
  "`declare` defines nothing at run time.",
  "Remove `declare` and define the name here, or import it.",
);
const accessor = refusal("Browsers do not run `accessor` fields yet.", "Write a getter and a setter.");
const using = refusal("Browsers do not all run `using` yet.", "Use `const` with `try` and `finally`.");

const refusedTypes: Readonly<Record<string, Refusal>> = {
  Decorator: refusal("Browsers do not run decorators yet.", "Call the function on the class or method."),
  ExportAllDeclaration: exported,
  ExportDefaultDeclaration: exported,
  ExportNamedDeclaration: exported,
  ImportExpression: refusal(
    "Modules are not loaded while a cell runs.",
    'Write `import { name } from "module"` at the top of the cell; a cell cannot load code from an address.',
    "Modules are not loaded while a file runs.",
  ),
  TSExportAssignment: exported,
  TSImportEqualsDeclaration: refusal(
    "`import ... =` has no meaning in a cell.",
    'Write `import { name } from "module"`.',
    "`import ... =` has no meaning in a file.",
  ),
  TSModuleDeclaration: refusal(
    "A cell cannot contain a namespace.",
    "Use an object for values, or define types at the top level of a cell.",
    "A file cannot contain a namespace.",
  ),
  TSNamespaceExportDeclaration: exported,
};

function refusalOf(node: Node, isInFunction: boolean): Refusal | null {
  const refused = refusedTypes[node.type];
  if (refused) return refused;
  if (node["declare"] === true && node.type !== "PropertyDefinition") return declared;
  if (node["accessor"] === true) return accessor;
  if (node.type === "VariableDeclaration" && /using$/.test(String(node["kind"]))) return using;
  if (node.type === "MetaProperty" && nameOf(child(node, "meta")) === "import")
    return refusal("A cell is not a file: it has no `import.meta`.", "Leave it out.");
  const awaits =
    node.type === "AwaitExpression" || (node.type === "ForOfStatement" && node["await"] === true);
  return awaits && !isInFunction ? awaited : null;
}

/** Finds the first valid TypeScript in a program that a cell cannot contain. */
export function problemIn(node: Node, unit: Unit, isInFunction = false): CellProblem | null {
  const refused = refusalOf(node, isInFunction);
  if (refused) return { ...positionOf(node), ...refused[unit] };
  const inside = isInFunction || /Function/.test(node.type);
  for (const property of Object.keys(node))
    for (const one of children(node, property)) {
      const problem = problemIn(one, unit, inside);
      if (problem) return problem;
    }
  return null;
}
