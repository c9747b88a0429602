import { parseCell } from "@lightcone/cells";
import { visit } from "unist-util-visit";
import {
  type Attributes,
  inBraces,
  isComputed,
  isElement,
  type MdxElement,
  readElement,
} from "./elements.ts";
import { inputSchemas, isInputElement } from "./input-schemas.ts";
import type { LessonCell, LessonInput, LessonProblem } from "../model/ir.ts";
import { misspelled, nearest, suggest } from "../diagnostics/nearest.ts";
import type { Tree } from "../model/tree.ts";

/** Reads the inputs of a lesson, and finds mistakes in their elements and names that a cell defines too. */
export function readInputs(tree: Tree, cells: readonly LessonCell[], file: string, linesBefore = 0): Reading {
  const inputs: LessonInput[] = [];
  const problems: LessonProblem[] = [];
  const definedBy = definitions(cells);

  visit(tree, (node) => {
    if (!isElement(node)) return;
    if (!isInputElement(node.name)) return;
    const { values, places, problems: inAttributes } = readElement(node, file);
    const { line, column } = node.position!.start;
    const report = (at: { line: number; column: number }, message: string, hint: string) =>
      problems.push({ file, line: at.line, column: at.column, message, hint });

    problems.push(...inAttributes, ...placement(node, file));
    const parsed = inputSchemas[node.name].safeParse(values);
    if (!parsed.success) {
      const issues = (parsed.error.issues as readonly Issue[]).filter(
        // The rules that compare attributes would see the default of a computed one.
        ({ code, path }) =>
          inAttributes.length === 0 || (code !== "custom" && !isComputed(path[0], node, values)),
      );
      const unknown = issues.flatMap(({ keys = [] }) => keys);
      const missing = issues.map(({ path }) => String(path[0])).filter((name) => values[name] === undefined);
      const meant = misspelled(unknown, missing);
      for (const issue of issues)
        if (!meant.includes(String(issue.path[0])))
          problems.push(...problemsOf(issue, node.name, { values, places }, { file, line, column }));
      const usable = inAttributes.length === 0 && withoutWording(node.name, values);
      if (usable) inputs.push({ ...usable, position: { line, column } });
      return;
    }
    if (inAttributes.length > 0) return;
    const { name } = parsed.data;
    const other = inputs.find((input) => input.name === name);
    const hint = "Rename one of them: each name in a lesson has one definition.";
    if (other !== undefined)
      report(
        places["name"]!,
        `the name \`${name}\` is already taken by the input on line ${linesBefore + other.position.line}`,
        hint,
      );
    else if (definedBy.has(name))
      report(places["name"]!, `cell \`${definedBy.get(name)}\` also defines \`${name}\``, hint);
    inputs.push({ ...parsed.data, position: { line, column } });
  });
  return { inputs, problems };
}

/** Cells do not see the wording of an input, so they can be checked if nothing else is wrong with it. */
function withoutWording(element: keyof typeof inputSchemas, values: Attributes["values"]) {
  const isWording = (key: string) =>
    ["label", "unit", "optionLabels"].includes(nearest(key, attributesOf[element]) ?? key);
  const others = Object.entries(values).filter(([key]) => !isWording(key));
  return inputSchemas[element].safeParse({ ...Object.fromEntries(others), label: values["name"] }).data;
}

type Reading = { readonly inputs: readonly LessonInput[]; readonly problems: readonly LessonProblem[] };

/** The names that cells define, each with the first cell that defines it. */
function definitions(cells: readonly LessonCell[]): ReadonlyMap<string, string> {
  const found = new Map<string, string>();
  for (const { id, source } of cells) {
    const parsed = parseCell(source);
    for (const { name } of parsed.ok ? parsed.cell.declares : []) if (!found.has(name)) found.set(name, id);
  }
  return found;
}

function placement({ type, name, children, position }: MdxElement, file: string): LessonProblem[] {
  const { line, column } = position!.start;
  if (children.length > 0)
    return [
      {
        file,
        line,
        column,
        message: `\`${name}\` cannot have any content`,
        hint: "Close its tag with `/>`.",
      },
    ];
  if (type === "mdxJsxFlowElement") return [];
  const hint = "Put a blank line before it and after it.";
  return [{ file, line, column, message: `\`${name}\` cannot be inside a line of text`, hint }];
}

type Issue = {
  readonly code?: string;
  readonly expected?: string;
  readonly path: readonly PropertyKey[];
  readonly message: string;
  readonly keys?: readonly string[];
};

/** The problems for an error of a schema, at the position of the attribute. */
function problemsOf(
  issue: Issue,
  element: keyof typeof inputSchemas,
  { values, places }: Attributes,
  at: { file: string; line: number; column: number },
): LessonProblem[] {
  if (issue.code === "unrecognized_keys") {
    const known = attributesOf[element];
    return (issue.keys ?? []).map((key) => ({
      ...at,
      ...places[key],
      message: `\`${element}\` has no attribute \`${key}\``,
      hint: suggest(key, known),
    }));
  }
  const attribute = String(issue.path[0]);
  const { file, line, column } = { ...at, ...places[attribute] };
  const value = values[attribute];
  const message =
    value === undefined
      ? `\`${element}\` has no \`${attribute}\``
      : `the ${attribute} of \`${element}\` cannot be ${JSON.stringify(value)}`;
  return [{ file, line, column, message, hint: inBraces(issue, attribute, value) ?? issue.message }];
}

const attributesOf = {
  Slider: ["name", "label", "unit", "min", "max", "step", "value"],
  Choice: ["name", "label", "options", "optionLabels", "value"],
  Toggle: ["name", "label", "value"],
  SeedStepper: ["name", "label", "value"],
  Editors: ["name", "label", "value"],
} as const;
