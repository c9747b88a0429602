/** The editorial rule `fairOptions`: the form of the options must not tell a reader which one is right. */
import type { LessonIR, LessonQuestion } from "@lightcone/mdx";
import type { Problem } from "../course/problem.ts";

const reason = /\b(?:because|since(?! \d| then\b| its\b| the last\b))\b/i;
const otherOptions = /^(?:all|none|both|neither|any|either) of (?:these|them|the above|the others)\b/i;
const position = /\b(?:first|second|third|fourth|last|previous|next) (?:option|choice)\b/i;

/** The questions of a lesson in which only some options give a reason, or whose text relies on an order that is shuffled. */
export function optionProblems({ file, questions }: LessonIR): Problem[] {
  return questions.flatMap((question) =>
    [unevenReasons(question), relianceOnOrder(question)].flatMap((problem) =>
      problem === null ? [] : [{ file, ...question.position, ...problem }],
    ),
  );
}

type Finding = Pick<Problem, "message" | "hint"> | null;

function unevenReasons({ id, kind, options }: LessonQuestion): Finding {
  const count = options.filter(({ label }) => reason.test(label)).length;
  if (kind === "order" || count === 0 || count === options.length) return null;
  return {
    message: `only ${count} of the ${options.length} options of \`${id}\` ${count === 1 ? "gives" : "give"} a reason`,
    hint: 'Write "because" in all options, or move the reasons into the paragraphs below them.',
  };
}

function relianceOnOrder({ id, options, why, shuffledOrder }: LessonQuestion): Finding {
  if (shuffledOrder === undefined) return null;
  const phrase = [
    ...options.map(({ label }) => otherOptions.exec(label)),
    ...[why, ...options.map((option) => option.why)].map((text) => position.exec(text)),
  ].find((match) => match !== null);
  if (phrase === undefined) return null;
  return {
    message: `\`${id}\` says "${phrase[0]}", but its options are shuffled`,
    hint: "Add `keepOrder` to the question, or reword it.",
  };
}

/** Ways to pick an option without reading it. Each gets the options' lengths as shown, and returns -1 if it has no pick. */
const guesses: Readonly<Record<string, (lengths: readonly number[]) => number>> = {
  first: () => 0,
  last: (lengths) => lengths.length - 1,
  longest: (lengths) => onlyIndexOf(Math.max(...lengths), lengths),
  shortest: (lengths) => onlyIndexOf(Math.min(...lengths), lengths),
};

const onlyIndexOf = (value: number, values: readonly number[]) =>
  values.indexOf(value) === values.lastIndexOf(value) ? values.indexOf(value) : -1;

/** A fair course reaches this many standard deviations in one of the guesses about once in a hundred times. */
const tolerance = 3;

/** The guesses that are right much more or much less often than chance, over all questions with one right option. */
export function guessProblems(lessons: readonly LessonIR[], file: string): Problem[] {
  const shown = lessons
    .flatMap(({ questions }) => questions)
    .filter(({ kind }) => kind === "single")
    .map(({ options, shuffledOrder }) => shuffledOrder?.map((index) => options[index]!) ?? options);
  return Object.entries(guesses).flatMap(([name, guess]) => {
    const picks = shown.flatMap((options) => {
      const picked = options[guess(options.map(({ label }) => label.length))];
      return picked === undefined ? [] : [{ isRight: picked.isRight, chance: 1 / options.length }];
    });
    const hits = picks.filter(({ isRight }) => isRight).length;
    const expected = picks.reduce((sum, { chance }) => sum + chance, 0);
    const variance = picks.reduce((sum, { chance }) => sum + chance * (1 - chance), 0);
    if (Math.abs(hits - expected) <= tolerance * Math.sqrt(variance)) return [];
    const message = `the ${name} option is right in ${hits} of ${picks.length} questions, and chance gives ${Math.round(expected)}`;
    const hint = name.endsWith("est")
      ? "Give right and wrong options similar lengths."
      : 'Write `"shuffleOptions": true`, and use `keepOrder` only for options with a natural order.';
    return [{ file, line: 1, column: 1, message, hint }];
  });
}
