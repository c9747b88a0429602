/** Decides which parts of a notebook's cells readers may see, by the marks of Jupyter Book, Quarto, nbgrader and others. */
import { z } from "zod";
import {
  gradingDoubts,
  isUnanswered,
  notUnderstood,
  otterAnswerTag,
  otterSettings,
} from "../privacy/grading-tools.ts";
import { isOff, mayHide, namesSolution, namesStaffOnly } from "../privacy/words.ts";
import { asData, asTexts, type Data } from "../source/yaml.ts";

/** A notebook may split any text into its lines. */
export const joined = z.union([z.string(), z.array(z.string()).transform((lines) => lines.join(""))]);
const record = z.record(z.string(), z.unknown());

const outputSchema = z.object({
  output_type: z.string(),
  name: z.string().optional(),
  text: joined.optional(),
  data: record.optional(),
  ename: z.string().optional(),
  evalue: z.string().optional(),
});
export type Output = z.infer<typeof outputSchema>;

export const cellSchema = z.object({
  cell_type: z.string(),
  source: joined.transform((text) => text.replace(/\r\n?/g, "\n")),
  metadata: record.catch({}),
  outputs: z.array(outputSchema).default([]),
  attachments: z.record(z.string(), record).catch({}),
});
export type Cell = z.infer<typeof cellSchema>;

export type Shown = Cell & { readonly foldsSource: boolean; readonly foldsOutputs: boolean };

export type CellRules = {
  /** The defaults of `echo`, `output` and `include`. */
  readonly options: Data;
  /** More tags that remove a cell. */
  readonly removedTags: readonly string[];
  /** A setting of nbgrader that the import does not understand. */
  readonly gradingSetting: string | undefined;
};

const secret = String.raw`(?:SOLUTIONS?|ANSWERS?|(?:HIDDEN )?TESTS|MARK SCHEME|PRIVATE|INSTRUCTOR|TEACHER)`;
const mark = (word: string) =>
  String.raw`[^\p{L}\n]*(?:${word}[ _-]${secret}|${secret}[ _-]${word})\b(?! (?:with|by|to|here)\b)`;
const opening = new RegExp(`^${mark("(?:BEGIN|START)S?")}`, "iu");
const closing = new RegExp(`^${mark("ENDS?")}`, "iu");
const solutionLine = /(?:#|\/\/|%) *SOLUTION(?: NO PROMPT)? *$/;
const removingComment =
  /^\s*(?:#|\/\/)+\|? *@?(?:to_remove\b|(?:hide|HIDDEN(?: TEST)?|IGNORE|solutions?\b[\s\d.:]*)[ #]*$)/im;
const optionLine = /^(?:#|\/\/) ?\|.*\n?/gm;

/** The cells that readers may see, and the reasons to think that they still show too much. */
export function visibleCells(cells: readonly Cell[], rules: CellRules) {
  const shown: Shown[] = [];
  const doubts = new Set<string>();
  let openRegions = 0;
  let hasUnclearRegions = false;
  let hasRemoved = false;
  let isAssignment = false;
  for (const cell of cells) {
    // A marked solution may go on over several cells.
    const lines = cell.source.split("\n");
    const wasInSolution = openRegions > 0;
    const kept = lines.filter((line) => {
      const isMarked = opening.test(line) || solutionLine.test(line);
      const isSecret = openRegions > 0 || isMarked;
      hasUnclearRegions ||=
        openRegions > 0 ? isMarked && wasInSolution : closing.test(line) && /\bEND\b/.test(line);
      openRegions = Math.max(0, openRegions + +opening.test(line) - +closing.test(line));
      return !isSecret;
    });
    const isCut = wasInSolution || kept.length < lines.length;
    const tags = tagsOf(cell);
    const unknown = tags.find(
      (tag) => !knownTag.test(tag) && !namesSolution(tag) && !namesStaffOnly(tag) && mayHide(tag),
    );
    if (unknown !== undefined) doubts.add(`a cell has the tag "${unknown}", which may hide it`);
    // Without a marked solution, nbgrader takes the whole cell for the answer.
    const isSolution =
      asData(cell.metadata["nbgrader"])["solution"] === true &&
      !lines.some((line) => opening.test(line) && line.includes("BEGIN SOLUTION")) &&
      !isUnanswered(cell);
    const isGone = isSolution || unknown !== undefined || isRemoved(cell, tags, rules);
    hasRemoved ||= isGone || isCut;
    isAssignment ||= isSolution || isCut;
    if (isGone) continue;
    shown.push(partsShown({ ...cell, source: kept.join("\n") }, tags, rules));
  }
  const ofTools = gradingDoubts(cells, shown, rules.gradingSetting);
  if (hasUnclearRegions && ofTools.length === 0)
    doubts.add(notUnderstood("where its marked solutions begin and end", "unknown"));
  if (openRegions > 0) doubts.add("a marked solution never ends, so the rest of the notebook was left out");
  // Any output of an assignment may come from its solutions.
  return {
    shown: isAssignment ? shown.map((cell) => ({ ...cell, outputs: [] })) : shown,
    hasRemoved,
    doubts: [...ofTools, ...doubts],
  };
}

const knownTag =
  /^(?:(?:remove|hide)-(?:cell|input|output|stdout|stderr|source|code)|skip-execution|skip-test|nbval-.*)$/;

function tagsOf({ metadata, source }: Cell): string[] {
  const [written = ""] = /(?<=^#\| *tags:)(?:.*)(?:\n#\| +- .*)*/m.exec(source) ?? [];
  const tags = [...asTexts(metadata["tags"]), ...(written.match(/\w[\w-]*/g) ?? [])];
  return tags.filter((tag) => tag !== otterAnswerTag).map((tag) => tag.toLowerCase().replaceAll("_", "-"));
}

const optionOf = ({ source }: Cell, name: string, { options }: CellRules) =>
  new RegExp(`^(?:#|//) ?\\| *${name}: *["']?([\\w!]+)`, "m").exec(source)?.[1] ?? options[name];

function isRemoved(cell: Cell, tags: readonly string[], rules: CellRules): boolean {
  const { cell_type: type, metadata, source } = cell;
  const removedTags = [
    "remove-cell",
    ...rules.removedTags.map((tag) => tag.toLowerCase().replaceAll("_", "-")),
  ];
  const isExerciseAnswer = ["solution", "solution2"].some(
    (key) => key in metadata && metadata[`${key}_first`] !== true,
  );
  return (
    tags.some((tag) => removedTags.includes(tag) || namesSolution(tag) || namesStaffOnly(tag)) ||
    ["skip", "notes"].includes(String(asData(metadata["slideshow"])["slide_type"])) ||
    isExerciseAnswer ||
    metadata["nbsphinx"] === "hidden" ||
    otterSettings.test(source) ||
    (type === "code" &&
      (removingComment.test(source.split("\n", 2).join("\n")) || isOff(optionOf(cell, "include", rules)))) ||
    (type === "markdown" && /^\s*(?:\*\*SOLUTION:?\*\*|> *#hide\b|#hide\b|## [Ii]gnore ##)/.test(source))
  );
}

function partsShown(cell: Cell, tags: readonly string[], rules: CellRules): Shown {
  const { cell_type: type, metadata, source, outputs } = cell;
  const has = (...names: string[]) => names.some((name) => tags.includes(name));
  const jupyter = asData(metadata["jupyter"]);
  const isCode = type === "code";
  const myst = { ...rules.options, ...asData(metadata["mystnb"]) };
  const lacksSource =
    (isCode && myst["remove_code_source"] === true) ||
    has("remove-input", "remove-source", "remove-code") ||
    metadata["hide_input"] === true ||
    (isCode && (isOff(optionOf(cell, "echo", rules)) || /^#\|? *hide[_-]input/m.test(source)));
  const lacksOutputs =
    myst["remove_code_outputs"] === true ||
    has("remove-output") ||
    isOff(optionOf(cell, "output", rules)) ||
    asData(metadata["nbgrader"])["grade"] === true ||
    /^#\|? *hide[_-]output/m.test(source);
  const isForm = metadata["cellView"] === "form" || /display-mode: *"form"/.test(source);
  return {
    ...cell,
    source: lacksSource ? "" : isCode ? source.replace(optionLine, "") : source,
    outputs: lacksOutputs ? [] : outputs.filter(({ name }) => !has(`remove-${name}`)),
    foldsSource:
      has("hide-cell", "hide-input", "hide-source", "hide-code") ||
      jupyter["source_hidden"] === true ||
      isForm,
    foldsOutputs: has("hide-cell", "hide-output") || jupyter["outputs_hidden"] === true,
  };
}
