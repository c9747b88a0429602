/** Tries many variants of a drill, and plays a reader who gives the same answer every time. */
import { type DrillCase, variantOf, verdictOn } from "./case.ts";
import type { DrillAnswer, DrillField, DrillVariant } from "./data.ts";

type Attempt = { readonly seed: number; readonly answer?: DrillAnswer };
type Flaw = { readonly message: string; readonly hint: string };

export type Survey = {
  readonly flaws: readonly Flaw[];
  /** The attempt that threw, or else some wrong answers. Running them shows the line of the error, and tests the pictures. */
  readonly samples: readonly Attempt[];
};

/** One reader sees about this many variants, so they should differ. */
const sitting = 20;
const mostGuessedShare = 0.8;

type Variant = DrillVariant<unknown>;

export function survey(caseOf: (seed: number) => DrillCase, count: number): Survey {
  let attempt: Attempt = { seed: 1 };
  const samples: Attempt[] = [];
  const cases = new Map<Variant, DrillCase>();

  function isRight(variant: Variant, answer: DrillAnswer, explains: boolean): boolean {
    attempt = { seed: variant.seed, answer };
    const { outcome } = verdictOn(cases.get(variant)!, answer, explains);
    if (explains && outcome === "wrong") samples.push(attempt);
    return outcome === "right";
  }

  function findFlaws(): Flaw[] {
    for (let seed = 1; seed <= count; seed++) {
      attempt = { seed };
      const made = caseOf(seed);
      const variant = variantOf(made, seed);
      cases.set(variant, made);
      if (variantOf(caseOf(seed), seed).fingerprint !== variant.fingerprint)
        return [
          {
            message: `gives two different questions for variant ${seed}`,
            hint: "Draw only from `random`, and change nothing outside the function.",
          },
        ];
      const slip = slipIn(variant);
      if (slip !== undefined)
        return [
          {
            message: `prints "${slip}" in variant ${seed}`,
            hint: "Correct the value that goes into the text. If you mean the word, put it in backticks.",
          },
        ];
      if (!isRight(variant, variant.key, false))
        return [
          {
            message: `refuses its own key ${JSON.stringify(variant.key)} in variant ${seed}`,
            hint: "Correct the key, or the function `accepts` or `judge`.",
          },
        ];
    }
    const variants = [...cases.keys()];
    const scores = guessesFor(variants).map(({ name, answerTo }, place, { length }) => ({
      name,
      // An explanation may simulate, so each variant explains only one of the guesses.
      right: variants.filter((each) => isRight(each, answerTo(each), each.seed % length === place)).length,
    }));
    const easy = scores.find(({ right }) => right > mostGuessedShare * count);
    const flaws = repetition(variants.slice(0, sitting));
    if (easy !== undefined)
      flaws.push({
        message: `accepts ${easy.name} in ${easy.right} of ${count} variants`,
        hint: "Vary what decides the answer, shuffle the options, or accept fewer answers.",
      });
    return flaws;
  }

  try {
    return { flaws: findFlaws(), samples };
  } catch (error) {
    const message = `fails in variant ${attempt.seed}: ${String(error)}`;
    return {
      flaws: [{ message, hint: "Make each variant small, and independent of the others." }],
      samples: [attempt],
    };
  }
}

/** The trace of a missing or wrong value in a text, outside code. */
function slipIn({ question, worked, fields }: Variant): string | undefined {
  const texts = [question, worked.text, ...fields.map(({ label }) => label)];
  const prose = texts.join("\n").replace(/`[^`]*`/g, "");
  return /\b(?:undefined|NaN)\b|\[object Object\]/.exec(prose)?.[0];
}

function repetition(variants: readonly Variant[]): Flaw[] {
  const { size } = new Set(variants.map(({ fingerprint }) => fingerprint));
  if (2 * size >= variants.length) return [];
  const message = `repeats itself: ${variants.length - size} of its first ${variants.length} variants equal an earlier one`;
  return [{ message, hint: "Draw more of the question from `random`." }];
}

type Entry = DrillAnswer[string];
type Guess = { readonly name: string; answerTo(variant: Variant): DrillAnswer };

/** The most frequent keys, and two answers that need no thought. */
function guessesFor(variants: readonly Variant[]): Guess[] {
  type EntryFor = (field: DrillField, place: number, key: Entry) => Entry;
  const guess = (name: string, entry: EntryFor): Guess => ({
    name,
    answerTo: ({ fields, key }) =>
      Object.fromEntries(fields.map((field, place) => [field.name, entry(field, place, key[field.name]!)])),
  });
  const blind =
    (number: string, ordered: (options: string[]) => string[]): EntryFor =>
    ({ kind, options }, _, key) => {
      if (kind === "numbers") return String(key).replace(/[^,]+/g, number);
      if (options.length === 0) return number;
      const picked = ordered([...options]);
      return kind === "choice" ? picked[0]! : picked;
    };
  const keys = variants.map(({ key }) => Object.values(key));
  const frequent = [...Map.groupBy(keys, (key) => key.join("; "))].sort(
    ([, a], [, b]) => b.length - a.length,
  );
  return [
    ...frequent
      .slice(0, 5)
      .map(([text, [key]]) => guess(`the same answer, "${text}",`, (_, place) => key![place] ?? "")),
    guess(
      "a blind answer (0, the first option, or all options as listed)",
      blind("0", (options) => options),
    ),
    guess(
      "a blind answer (1000000, the last option, or all options backward)",
      blind("1000000", (options) => options.reverse()),
    ),
  ];
}
