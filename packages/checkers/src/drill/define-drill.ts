import type { Translation } from "@lightcone/base";
import { Mistake } from "@lightcone/simulation";
import { checked, type DrillCase, questionHashOf, variantOf, verdictIn } from "./case.ts";
import type { DrillAnswer, DrillVariant, DrillVerdict } from "./data.ts";
import { type DrillRandom, randomOf } from "./random.ts";
import { type EarlierAnswer, recheck, type Rechecked, recheckByJudging } from "./recheck.ts";
import { type Survey, survey } from "./survey.ts";

/** A question for every seed. */
export type Drill = {
  variant(seed: number): DrillVariant<unknown>;
  /** The page and `grade` pass the `translation` of the lesson. */
  judge(seed: number, answer: DrillAnswer, translation?: Translation): DrillVerdict<unknown>;
  /** Judges an answer in a receipt, and finds what has changed since, as `lightcone grade` does. Without it, `grade` uses `variant` and `judge`. */
  recheck?(seed: number, earlier: EarlierAnswer, translation?: Translation): Rechecked;
  /** Looks for flaws in the first `count` variants, as `lightcone check` does. */
  survey(count: number): Survey;
};

/**
 * Defines a drill. A lesson's file `drills/ID.ts` has it as its default export.
 *
 * @example
 * const majorities = defineDrill((random) => {
 *   const nodes = random.integer(3, 40);
 *   const key = Math.floor(nodes / 2) + 1;
 *   return {
 *     question: `How many of ${nodes} nodes are the smallest majority?`,
 *     fields: { size: field.number({ label: "Nodes", key }) },
 *     worked: `${key} is the first whole number above ${nodes / 2}.`,
 *   };
 * });
 * [majorities.variant(1).question, majorities.judge(1, { size: "4" }).outcome];
 */
export function defineDrill(make: (random: DrillRandom) => DrillCase): Required<Drill> {
  if (typeof make !== "function")
    throw new Mistake(
      "defineDrill takes a function: write defineDrill((random) => ({ question, fields, worked })).",
    );
  const caseOf = (seed: number) => checked(make(randomOf(seed)));
  const drill: Required<Drill> = {
    variant: (seed) => variantOf(caseOf(seed), seed),
    judge(seed, answer, translation) {
      const made = caseOf(seed);
      return { ...verdictIn(translation, made, answer), questionHash: questionHashOf(made) };
    },
    recheck(this: Drill | undefined, seed, earlier, translation) {
      // A drill such as `{ ...other, judge }` has this method too, and its own methods must decide.
      return this?.judge && (this.judge !== drill.judge || this.variant !== drill.variant)
        ? recheckByJudging(this, seed, earlier, translation)
        : recheck(caseOf(seed), earlier, translation);
    },
    survey: (count) => survey(caseOf, count),
  };
  return drill;
}
