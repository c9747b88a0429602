import { counted } from "@lightcone/base";
import { type Meter, Mistake } from "@lightcone/simulation";
import { capturePrints, checkedOptions, requireRanges, thrownOf, whole } from "@lightcone/simulation/parts";
import { Failure, Passed } from "../finding.ts";
import { listAims } from "./aims.ts";
import { failureOf } from "./failure-of.ts";
import { type Choose, givenChoices, type Picker, pickerOf, randomChoices, recordChoices } from "./picker.ts";
import type { Probes } from "./probes.ts";
import { shrinkChoices } from "./shrink-choices.ts";
import { copyOf, literalOf } from "./values.ts";

/** One generated call, with its right result or a rule for it. The function gets a copy of the data in `args`. */
export type InputCase<Args, Result> = {
  readonly args: Readonly<Args>;
  /** A sentence about the input, which a failure shows in place of the call. */
  readonly story?: string;
} & (
  | {
      /** Compared by value. For a boolean, only the result's truthiness counts. */ readonly expected: Result;
    }
  | { readonly check: (result: Result) => true | string | Failure }
);

/** The further inputs for each number in the answer's code. Together, they are at most half of `count`. */
const INPUTS_PER_AIM = 30;

/** A check of a function on generated inputs. It fails with the smallest input that it finds for the first failure's reason. */
export const overInputsWith =
  ({ meter, probes }: { readonly meter?: Meter; readonly probes?: Probes }) =>
  <Args extends readonly unknown[], Result>(
    answer: (...args: Args) => Result,
    generate: (pick: Picker) => InputCase<NoInfer<Args>, NoInfer<Result>>,
    options: { readonly count?: number } = {},
  ): Failure | Passed => {
    const { count = 200 } = checkedOptions("overInputs", options, { count: "number" });
    requireRanges("overInputs", { count: [count, whole(1)] });
    if (typeof answer !== "function" || typeof generate !== "function")
      throw new Mistake(
        "overInputs needs two functions: the one to test, and (pick) => ({ args, expected }).",
      );

    const failureWith = (choose: Choose, aim?: number) =>
      failureOfCase(answer, generate(pickerOf(choose, aim)));
    function trySilently(choose: Choose, aim?: number) {
      const choices: number[] = [];
      return {
        choices,
        failure: capturePrints(() => failureWith(recordChoices(choose, choices), aim)).value,
      };
    }

    const replayed = probes?.replay((choices: number[]) => failureWith(givenChoices(choices)));
    if (replayed) return replayed;
    const offset = meter?.seedOffset?.() ?? 0;
    const aims = listAims(meter);
    const total = count + Math.min(Math.floor(count / 2), INPUTS_PER_AIM * aims.length);
    for (let index = 0; index < total; index++) {
      const { choices, failure } = trySilently(
        index === 0 ? givenChoices([]) : randomChoices(offset + index),
        index < count ? undefined : aims[(index - count) % aims.length],
      );
      if (failure === null) continue;
      const smallest = shrinkChoices(choices, (candidate) => {
        const tried = trySilently(givenChoices(candidate));
        return tried.failure?.reason === failure.reason ? tried.choices : null;
      });
      probes?.keep(smallest);
      // Readers see the prints of this call only. A function that remembers earlier calls may pass it.
      return failureWith(givenChoices(smallest)) ?? failure;
    }
    return new Passed(`For ${counted(total, "generated input")}.`);
  };

function failureOfCase<Args extends readonly unknown[], Result>(
  answer: (...args: Args) => Result,
  given: InputCase<Args, Result>,
): Failure | null {
  if (!Array.isArray(given?.args) || !("expected" in given || "check" in given))
    throw new Mistake("A case of overInputs is incomplete: return { args, expected } or { args, check }.");
  const { args, story } = checkedOptions("A case of overInputs", given, [
    "args",
    "story",
    "expected",
    "check",
  ]);
  const subject = () => (story ? `${story} It` : `${answer.name || "f"}(${args.map(literalOf).join(", ")})`);
  let result: Result;
  try {
    result = answer(...(copyOf(args) as Args));
  } catch (error) {
    const says = `${subject()} throws ${String(error).replace(/\.$/, "")}.`;
    return new Failure(says, { reason: "throws" }, "throws", { thrown: thrownOf(error) });
  }
  if ("check" in given) {
    const failure = failureOf(given.check(result), "overInputs");
    if (failure === null) return null;
    const call = story ?? `${subject()} returns ${literalOf(result)}.`;
    return new Failure(`${call} ${failure.says}`, { ...failure, ...failure.told });
  }
  const expected = literalOf(given.expected);
  if (literalOf(typeof given.expected === "boolean" ? Boolean(result) : result) === expected) return null;
  return new Failure(`${subject()} returns ${literalOf(result)} instead of ${expected}.`);
}
