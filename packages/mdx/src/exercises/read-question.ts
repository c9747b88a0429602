import { fixedShuffle } from "@lightcone/base";
import { visit } from "unist-util-visit";
import type { MdxElement } from "../text/elements.ts";
import type { LessonCell, LessonProblem } from "../model/ir.ts";
import { suggest } from "../diagnostics/nearest.ts";
import { publicMdx } from "../markdown/private-text.ts";
import type { Tree, TreeNode } from "../model/tree.ts";
import { predictSchema, quizSchema, readBySchema } from "./schemas.ts";
import type { LessonQuestion, NumberRange, QuestionOption } from "../model/exercises.ts";

type List = Extract<TreeNode, { type: "list" }>;
type Placed = { readonly position?: { start: Point; end: Point } | undefined };
type Point = { readonly line: number; readonly column: number; readonly offset?: number | undefined };

export type QuestionContext = {
  readonly file: string;
  readonly cells: readonly LessonCell[];
  readonly shufflesOptions?: boolean;
};

/**
 * Reads a `<Quiz>` or a `<Predict>`: a question, a list of options, and an explanation. In a task list, the right options are
 * ticked. An ordered list is in the right order. The first paragraph of an item is the option, and the others say why it is right
 * or wrong.
 */
export function readQuestion(
  element: MdxElement,
  text: string,
  { file, cells, shufflesOptions = false }: QuestionContext,
): { readonly question: LessonQuestion | null; readonly problems: readonly LessonProblem[] } {
  const isPrediction = element.name === "Predict";
  const read = readBySchema(element, isPrediction ? predictSchema : quizSchema, file);
  const { line, column } = element.position!.start;
  const problems: LessonProblem[] = [...read.problems];
  const report = (at: Point, message: string, hint: string) =>
    problems.push({ file, line: at.line, column: at.column, message, hint });

  const cell = "cell" in read.sound ? (read.sound.cell as string) : null;
  const bound = cells.find((one) => one.id === cell);
  if (cell !== null && bound === undefined)
    report(
      read.places["cell"]!,
      `there is no cell \`${cell}\``,
      suggest(
        cell,
        cells.map((one) => one.id),
      ),
    );
  if (bound && bound.position.line < line)
    report(
      read.places["cell"]!,
      `cell \`${cell}\` comes before its prediction`,
      "Move the prediction before the cell.",
    );

  const parts = element.children as readonly TreeNode[];
  const place = parts.findIndex(({ type }) => type === "list");
  const list = parts[place] as List | undefined;
  const markdown = (nodes: readonly Placed[]) => sourceOf(nodes, text);
  const ask = place < 0 ? "" : markdown(parts.slice(0, place));
  if (list === undefined)
    report(
      { line, column },
      `this ${element.name} has no options`,
      "List them: `- [x] right`, `- [ ] wrong`.",
    );
  else if (ask === "")
    report({ line, column }, `this ${element.name} has no question`, "Write the question before the list.");
  const options = list === undefined ? [] : list.children.map((item) => optionOf(item, text));
  // A tag without attributes may have lost its kind with the others.
  if (list !== undefined && read.sound.kind !== undefined && element.attributes.length > 0)
    problems.push(...optionProblems(list, options, read.sound.kind, file));
  for (const inner of foreignElements(element))
    report(
      inner.position!.start,
      `\`${inner.name}\` cannot be inside a question`,
      "Write only Markdown, `<Cite>`, `<Term>` and `<Claim>` between the tags of a question.",
    );
  if (read.value === null) return { question: null, problems };
  const { id, kind, min, max, step, tolerance, unit, keepOrder, context, review } = read.value;
  let range: NumberRange | null = null;
  if (kind === "number") {
    if (min === undefined || max === undefined || min >= max)
      report(
        { line, column },
        "a question for a number needs a range",
        "Write `min={0} max={100}`, and a `step` if it is not 1.",
      );
    else range = { min, max, step, tolerance, unit };
  }
  if (problems.length > 0) return { question: null, problems };
  const why = markdown(parts.slice(place + 1));
  const question = {
    id,
    kind,
    cell,
    ask,
    options,
    why,
    range,
    position: { line, column },
    ...(context !== undefined && { context }),
    ...(!review && { needsLesson: true }),
  };
  const isShuffled = shufflesOptions && !keepOrder && (kind === "single" || kind === "multiple");
  if (!isShuffled) return { question, problems };
  return { question: { ...question, shuffledOrder: fixedShuffle(options.length, id) }, problems };
}

/** The outermost elements in a question that it cannot show. */
function foreignElements(element: MdxElement): readonly MdxElement[] {
  const found: MdxElement[] = [];
  visit(element, (node: TreeNode) => {
    if (node === element || !("attributes" in node) || /^(?:Cite|Term|Claim)$/.test(node.name ?? "")) return;
    found.push(node);
    return "skip";
  });
  return found;
}

/** The Markdown of adjacent nodes, without comments and without the indentation of the element around them. */
function sourceOf(nodes: readonly Placed[], text: string): string {
  const first = nodes[0];
  const last = nodes.at(-1);
  if (first === undefined || last === undefined) return "";
  const { start } = first.position!;
  const indent = new RegExp(`\n {0,${start.column - 1}}`, "g");
  const around = [
    { start: 0, end: start.offset! },
    { start: last.position!.end.offset!, end: text.length },
  ];
  return publicMdx({ type: "root", children: nodes } as Tree, text, around)
    .replace(indent, "\n")
    .trim();
}

function optionOf(item: List["children"][number], text: string): QuestionOption {
  const [label, ...why] = item.children;
  return {
    label: label === undefined ? "" : sourceOf([label], text).replace(/^\[[ xX]\]\s+/, ""),
    isRight: item.checked === true,
    why: sourceOf(why, text),
  };
}

/** Checks that the list has the form that its kind needs. */
function optionProblems(
  list: List,
  options: readonly QuestionOption[],
  kind: LessonQuestion["kind"],
  file: string,
): LessonProblem[] {
  const { line, column } = list.position!.start;
  const problem = (message: string, hint: string) => [{ file, line, column, message, hint }];
  const right = options.filter(({ isRight }) => isRight).length;
  const isTicked = list.children.every(({ checked }) => typeof checked === "boolean");
  if (options.length < 2 && kind !== "number")
    return problem("there are fewer than two options", "Write at least two.");
  if (kind === "order")
    return list.ordered === true
      ? []
      : problem("the options are not numbered", "Number them, `1. first`, in the right order.");
  if (!isTicked) {
    const item = list.children.find(({ checked }) => typeof checked !== "boolean")!;
    const at = { file, line: item.position!.start.line, column: item.position!.start.column };
    const hint = "Begin each option with `- [x]` if it is right, and with `- [ ]` if not.";
    return [{ ...at, message: "an option has no checkbox", hint }];
  }
  if (kind === "multiple")
    return right > 0 ? [] : problem("no option is right", "Tick the right ones: `- [x]`.");
  if (right !== 1)
    return problem(
      `${right === 0 ? "no option is" : `${right} options are`} right`,
      'Tick one option, or write `kind="multiple"`.',
    );
  if (kind === "number" && options.some(({ label }) => !Number.isFinite(Number(label))))
    return problem("an option is not a number", "Write only a number on the first line of each option.");
  return [];
}
