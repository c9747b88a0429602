import { type Position, getPosition } from "../syntax.ts";
import { blockRules } from "./blocks.ts";
import { collectionRules } from "./collections.ts";
import { conditionRules } from "./conditions.ts";
import { effectRules } from "./effects.ts";
import { addExpectedTypes } from "./expected-types.ts";
import { functionRules, checkHiddenState, createLostResultRule } from "./functions.ts";
import { numberRules } from "./numbers.ts";
import { promiseRules } from "./promises.ts";
import { recordRules } from "./records.ts";
import { requestRules } from "./requests.ts";
import { stringRules } from "./strings.ts";
import { findHintsInText } from "./text.ts";
import { parseTree } from "./tree.ts";
import { variableRules } from "./variables.ts";
import { vocabularyRules } from "./vocabulary.ts";

export type LanguageHint = Position & {
  /** Explains the mistake and its correction. Code is between backticks. */
  readonly message: string;
  /** False if the code may be intentional. Show such a hint only after a failed check. */
  readonly isCertain: boolean;
};

type Surroundings = {
  /** The sources of the cells whose names and types the code can use. */
  readonly others?: readonly string[];
  /** The initial code of an exercise. Its types apply even if the answer has removed them. */
  readonly start?: string;
  /** Whether the code's top-level variables are a node's memory, which nothing else shares. */
  readonly isNodeMemory?: boolean | undefined;
};

const rules = [
  ...vocabularyRules,
  ...variableRules,
  ...collectionRules,
  ...recordRules,
  ...conditionRules,
  ...blockRules,
  ...numberRules,
  ...effectRules,
  ...functionRules,
  ...promiseRules,
  ...requestRules,
  ...stringRules,
];

/** The hints for a source, in the order of its lines. Each appears once for a line. The source may have syntax errors. */
export function findLanguageHints(source: string, surroundings: Surroundings = {}): LanguageHint[] {
  const { others = [], start = "", isNodeMemory = false } = surroundings;
  const hints: LanguageHint[] = findHintsInText(source);
  const tree = parseTree(addExpectedTypes(source, start), others);
  const applicable = [...rules, createLostResultRule(start), ...(isNodeMemory ? [] : [checkHiddenState])];
  for (const node of tree?.nodes ?? [])
    for (const rule of applicable) {
      const found = rule(node, tree!);
      if (found) hints.push({ ...getPosition(node), ...found });
    }
  const distinct = new Map(hints.toReversed().map((hint) => [`${hint.line} ${hint.message}`, hint]));
  return [...distinct.values()].sort((a, b) => a.line - b.line || a.column - b.column);
}
