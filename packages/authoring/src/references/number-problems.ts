import type { LessonIR, ProseNumber, RecordedClaim } from "@lightcone/mdx";
import type { CellResult } from "@lightcone/cells/runtime";
import type { Problem } from "../course/problem.ts";

/**
 * The numbers in a lesson's prose that have no source. The source can be the claim around a number, a citation in its sentence, or the
 * lesson's code and its outputs.
 */
export function numberProblems(
  lesson: LessonIR,
  results: readonly CellResult[],
  claims: readonly RecordedClaim[],
): Problem[] {
  const inCode = numbersIn(shownBy(lesson, results));
  return lesson.numbers.flatMap((number) => {
    const { written, claim: id, position } = number;
    const claim = claims.find((each) => each.id === id);
    if (id !== null && claim === undefined) return []; // reported as an unknown claim
    if (claim) return claimProblem(lesson, number, claim);
    if (number.isCited || inCode.some((value) => isWritten(written, value))) return [];
    const message = `the number ${written} has no source`;
    const hint =
      'Cite one in the sentence with `<Cite id="..." />`, put the sentence into a `<Claim id="...">`, or let a cell print the number. Numbers in words and in formulas need no source.';
    return [{ file: lesson.file, ...position, message, hint }];
  });
}

function claimProblem(
  { file }: LessonIR,
  { written, position }: ProseNumber,
  claim: RecordedClaim,
): Problem[] {
  const values = figuresOf(claim);
  if ([...values, ...values.map((value) => value * 100)].some((value) => isWritten(written, value)))
    return [];
  const message = `the claim \`${claim.id}\` has no figure ${written}`;
  const known = [...new Set(claim.checks.flatMap(({ published, ours }) => [published, ours ?? published]))];
  const hint = `Its published and computed figures are ${known.slice(0, 8).join(", ")}${known.length > 8 ? " and others" : ""}.`;
  return [{ file, ...position, message, hint }];
}

/** All numbers of a claim: published and computed figures, parameters, and numbers in its text. */
const figuresOf = ({ sentence, checks }: RecordedClaim): number[] =>
  checks.flatMap(({ published, ours, at, checked }) => [
    published,
    ...(ours === null ? [] : [ours]),
    ...Object.values(at).filter((value) => typeof value === "number"),
    ...numbersIn(`${checked} ${sentence}`),
  ]);

/** The code of a lesson and the outputs of its cells. Of a drawn execution, only the caption counts, not the time of every event. */
function shownBy({ cells, inputs, exercises }: LessonIR, results: readonly CellResult[]): string {
  const outputs = results
    .flatMap((result) => result.outputs)
    .map((output) => {
      const isDrawn = output.kind === "shown" && ["execution", "runs"].includes(output.shown.type);
      // Indented, because the row [1000,18] would otherwise be read as one number.
      return isDrawn ? (output.caption ?? "") : JSON.stringify(output, null, 1);
    });
  return [...cells.map(({ source }) => source), JSON.stringify([inputs, exercises]), ...outputs].join("\n");
}

const numbersIn = (text: string): number[] =>
  [...text.matchAll(/\d[\d_,]*(?:\.\d+)?(?:e-?\d+)?/g)].map(([digits]) =>
    Number(digits.replace(/[_,]/g, "")),
  );

/** Whether a written number is this value, rounded to the same number of decimals. */
function isWritten(written: string, value: number): boolean {
  const decimals = /\.(\d+)$/.exec(written)?.[1]?.length ?? 0;
  return Math.abs(value - Number(written.replaceAll(",", ""))) <= 0.5 * 10 ** -decimals + 1e-9;
}
