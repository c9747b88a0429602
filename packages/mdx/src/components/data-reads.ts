/** `{inputs.delay}` and `{cells.election}`: the data that a lesson's text takes from its inputs and cells. */
import { didYouMean } from "../diagnostics/nearest.ts";
import type { CodeNode } from "./shown-value.ts";
import { namesIn } from "./code-names.ts";
import type { LessonCell, LessonInput, LessonProblem } from "../model/ir.ts";
import type { DataRead, LessonComponents } from "../model/components.ts";

type Words = Pick<LessonProblem, "message" | "hint">;

type Lesson = { readonly inputs: readonly LessonInput[]; readonly cells: readonly LessonCell[] };

/** Which of the two names the code between two braces uses. It does not count if the lesson has `declared` it itself. */
export function sourceIn(program: unknown, declared: ReadonlySet<string>): DataRead["from"] | undefined {
  const { used, bound } = namesIn(program as CodeNode);
  return (["inputs", "cells"] as const).find(
    (name) => used.includes(name) && !bound.includes(name) && !declared.has(name),
  );
}

/** What such code reads, or its mistake. */
export function readIn(
  program: unknown,
  from: DataRead["from"],
  { inputs, cells }: Lesson,
): Omit<DataRead, "attribute" | "position"> | Words {
  const [statement] = (program as { readonly body: readonly CodeNode[] }).body;
  const [root, name, ...path] = keysOf(statement!["expression"] as CodeNode) ?? [];
  if (root !== from || name === undefined || (from === "inputs" && path.length > 0))
    return {
      message: `the text cannot compute with \`${from}\``,
      hint:
        from === "inputs"
          ? "Write only `inputs.NAME` in the braces, and compute in a cell or in a component."
          : 'Write only `cells.ID` in the braces, or `cells["my-id"]` for an id with a hyphen. Compute in a cell or in a component.',
    };
  const names = from === "inputs" ? inputs.map((input) => input.name) : cells.map(({ id }) => id);
  const place = names.indexOf(name);
  if (place >= 0) return { from, name, path, ...(from === "inputs" && { initial: inputs[place]!.value }) };
  const others =
    names.length === 0 ? `The lesson has no ${from}.` : `The lesson has the ${from} ${names.join(", ")}.`;
  return {
    message: `there is no ${from === "inputs" ? "input" : "cell"} \`${name}\``,
    hint: didYouMean(name, names) + others,
  };
}

/** `a.b["c"][0]` gives a, b, c and 0. Null for any other code. */
function keysOf(node: CodeNode): string[] | null {
  if (node.type === "Identifier") return [String(node["name"])];
  if (node.type !== "MemberExpression") return null;
  const before = keysOf(node["object"] as CodeNode);
  const property = node["property"] as CodeNode;
  const key = node["computed"] === true ? property["value"] : property["name"];
  return before && (typeof key === "string" || typeof key === "number") ? [...before, String(key)] : null;
}

/** Marks the cells whose data the text reads. */
export function withSharedData(
  cells: readonly LessonCell[],
  components: LessonComponents | null,
): readonly LessonCell[] {
  const read = new Set(components?.reads?.filter(({ from }) => from === "cells").map(({ name }) => name));
  return cells.map((cell) => (read.has(cell.id) ? { ...cell, sharesData: true } : cell));
}
