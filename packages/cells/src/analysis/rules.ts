import { getChild, getChildren, getName, getPosition, type Node, type Position } from "./syntax.ts";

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

const createRefusal = (message: string, hint: string, inFile = message): Refusal => ({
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
const awaited = createRefusal(
  "There is nothing to await in a cell.",
  "A simulation runs in virtual time and returns its result at once: call it without `await`.",
  "There is nothing to await in a file.",
);
const declared = createRefusal(
  "`declare` defines nothing at run time.",
  "Remove `declare` and define the name here, or import it.",
);
const accessor = createRefusal("Browsers do not run `accessor` fields yet.", "Write a getter and a setter.");
const using = createRefusal("Browsers do not all run `using` yet.", "Use `const` with `try` and `finally`.");

const refusedTypes: Readonly<Record<string, Refusal>> = {
  Decorator: createRefusal(
    "Browsers do not run decorators yet.",
    "Call the function on the class or method.",
  ),
  ExportAllDeclaration: exported,
  ExportDefaultDeclaration: exported,
  ExportNamedDeclaration: exported,
  ImportExpression: createRefusal(
    "Modules are not loaded while a cell runs.",
    'Write `import { name } from "module"` at the top of the cell; a cell cannot load code from an address.',
    "Modules are not loaded while a file runs.",
  ),
  TSExportAssignment: exported,
  TSImportEqualsDeclaration: createRefusal(
    "`import ... =` has no meaning in a cell.",
    'Write `import { name } from "module"`.',
    "`import ... =` has no meaning in a file.",
  ),
  TSModuleDeclaration: createRefusal(
    "A cell cannot contain a namespace.",
    "Use an object for values, or define types at the top level of a cell.",
    "A file cannot contain a namespace.",
  ),
  TSNamespaceExportDeclaration: exported,
};

function findRefusal(node: Node, isInFunction: boolean): Refusal | null {
  const refused = refusedTypes[node.type];
  if (refused) return refused;
  if (node["declare"] === true && node.type !== "PropertyDefinition") return declared;
  if (node["accessor"] === true) return accessor;
  if (node.type === "VariableDeclaration" && /using$/.test(String(node["kind"]))) return using;
  if (node.type === "MetaProperty" && getName(getChild(node, "meta")) === "import")
    return createRefusal("A cell is not a file: it has no `import.meta`.", "Leave it out.");
  const awaits =
    node.type === "AwaitExpression" || (node.type === "ForOfStatement" && node["await"] === true);
  return awaits && !isInFunction ? awaited : null;
}

/** Finds the first valid TypeScript in a program that a cell cannot contain. */
export function findUnsupportedSyntax(node: Node, unit: Unit, isInFunction = false): CellProblem | null {
  const refused = findRefusal(node, isInFunction);
  if (refused) return { ...getPosition(node), ...refused[unit] };
  const inside = isInFunction || /Function/.test(node.type);
  for (const property of Object.keys(node))
    for (const one of getChildren(node, property)) {
      const problem = findUnsupportedSyntax(one, unit, inside);
      if (problem) return problem;
    }
  return null;
}
