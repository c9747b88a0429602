/** Finds the attributes of elements and cells that have no effect. */
import { maskCommentsAndLiterals, maskComments } from "@lightcone/cells";
import { visit } from "unist-util-visit";
import type { ExerciseFiles } from "../model/exercises.ts";
import { defaults } from "../text/cell-attributes.ts";
import { readElement, type Attributes } from "../text/elements.ts";
import type { LessonIR, LessonProblem } from "../model/ir.ts";
import { noEffectWarning, type IneffectiveSetting } from "../diagnostics/no-effect.ts";

type AttributeRule = Pick<IneffectiveSetting, "reason" | "hint"> & {
  readonly attributes: readonly string[];
  readonly applies: (values: Attributes["values"]) => boolean;
};

const questionRules: readonly AttributeRule[] = [
  {
    attributes: ["min", "max", "step", "tolerance", "unit"],
    applies: ({ kind }) => kind !== "number",
    reason: "this question does not ask for a number",
    hint: 'Write `kind="number"`, or remove the attributes for numbers.',
  },
  {
    attributes: ["keepOrder"],
    applies: ({ kind, keepOrder }) => keepOrder === true && (kind === "order" || kind === "number"),
    reason: "readers do not choose among the options of this kind of question",
    hint: "Remove it.",
  },
  {
    attributes: ["context"],
    applies: ({ review }) => review === false,
    reason: "`review={false}` keeps this question off the Review page and out of exams",
    hint: "Remove one of the two.",
  },
];

export function attributeWarnings(lesson: LessonIR, files: ExerciseFiles = {}): LessonProblem[] {
  const scripts = Object.entries(files).flatMap(([path, text]) => (path.endsWith(".ts") ? [text] : []));
  const sources = [...lesson.cells.map(({ source }) => source), ...scripts];
  return [inQuestions, unreadInputs, unusedSeeds]
    .flatMap((rule) => rule(lesson, sources))
    .map((found) => noEffectWarning(lesson.file, found));
}

function inQuestions({ tree, questions, file }: LessonIR): IneffectiveSetting[] {
  if (tree === null || questions.length === 0) return [];
  const found: IneffectiveSetting[] = [];
  visit(tree, "mdxJsxFlowElement", (element) => {
    if (element.name !== "Quiz" && element.name !== "Predict") return;
    const { values, places } = readElement(element, file);
    for (const { attributes, applies, reason, hint } of questionRules) {
      const [first] = Object.entries(places).filter(([name]) => attributes.includes(name));
      if (first && applies(values)) found.push({ setting: first[0], at: first[1], reason, hint });
    }
  });
  return found;
}

/** The first test saves reading the tokens of most sources. */
const mentions = (sources: readonly string[], word: RegExp) =>
  sources.some((source) => word.test(source) && word.test(maskCommentsAndLiterals(source)));

const unreadInputs = ({ inputs, components }: LessonIR, sources: readonly string[]): IneffectiveSetting[] =>
  inputs
    .filter(({ name }) => !mentions(sources, new RegExp(`\\b${name}\\b`)))
    .filter(({ name }) => !components?.reads?.some((read) => read.from === "inputs" && read.name === name))
    .map(({ name, position }) => ({
      at: position,
      setting: name,
      reason: "nothing reads this input",
      hint: "Use its name in a cell, or remove the input.",
    }));

function unusedSeeds({ cells }: LessonIR, sources: readonly string[]): IneffectiveSetting[] {
  const seeded = cells.filter(({ seed }) => seed !== defaults.seed);
  if (seeded.length === 0 || mentions(sources, /\brandom\b/)) return [];
  const importsOwnCode = sources.some((source) => /\bfrom\s*["'](?!lightcone)/.test(maskComments(source)));
  if (importsOwnCode) return []; // it may draw numbers too
  return seeded.map(({ seed, position }) => ({
    at: { line: position.line - 1, column: 1 },
    setting: `seed=${seed}`,
    reason: "it seeds only `Math.random`, which this lesson does not call",
    hint: `Remove it. For another run, write \`seed: ${seed}\` among the options of \`simulate\`.`,
  }));
}
