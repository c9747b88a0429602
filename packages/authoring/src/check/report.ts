/** Prints the verdicts of `check` and `record`. */
import { counted, plural } from "@lightcone/base";
import { isError } from "@lightcone/mdx";
import { formatProblem, placeAndMessage, type Problem } from "../course/problem.ts";
import type { RunSummary } from "./summary.ts";

type Extras = {
  /** What a subject without errors has run, such as "4 cells". */
  readonly facts?: string;
  /** The lines below such a subject. */
  readonly remarks?: string;
  /** Some of its checks wait for the correction of a mistake. */
  readonly isPartial?: boolean;
};

/** A problem that several lessons share is printed once. Missing recordings are only collected. Only a complete check earns a ✓. */
export function openReport(print: (text: string) => void) {
  const printed = new Set<string>();
  const unrecorded: RunSummary["unrecorded"][number][] = [];
  let hasErrors = false;
  let endsWell = false;
  let isEmpty = true;

  function takeNew(problems: readonly Problem[]): Problem[] {
    const added = problems.filter((problem) => !printed.has(placeAndMessage(problem)));
    for (const problem of added) printed.add(placeAndMessage(problem));
    hasErrors ||= problems.some(isError);
    return added;
  }

  return {
    verdict(
      subject: string,
      found: readonly Problem[],
      { facts = "", remarks = "", isPartial = false }: Extras = {},
    ) {
      isEmpty = false;
      const missing = found.filter(({ isUnrecorded }) => isUnrecorded);
      if (missing.length > 0) unrecorded.push({ subject, isError: missing.some(isError) });
      const others = found.filter(({ isUnrecorded }) => !isUnrecorded);
      const problems = takeNew(others);
      hasErrors ||= isPartial;
      endsWell = !isPartial && !others.some(isError);
      const lacksRecording = missing.some(isError);
      const summary = [lacksRecording && "no errors", facts, tally(problems)].filter(Boolean).join(", ");
      if (problems.some(isError)) print(`✗ ${subject}  ${tally(problems)}\n`);
      else if (isPartial || others.some(isError))
        print(`- ${subject}  has no verdict until the problems above are corrected\n`);
      else print(`${lacksRecording ? "-" : "✓"} ${subject}${summary && `  ${summary}`}\n${remarks}`);
      if (problems.length > 0) print(formatProblems(problems));
    },
    summary: (): RunSummary => ({ status: hasErrors ? 1 : 0, unrecorded, endsWell, isEmpty }),
  };
}

/** For example "1 problem, 2 warnings". */
function tally(problems: readonly Problem[]): string {
  const errors = problems.filter(isError).length;
  return Object.entries({ problem: errors, warning: problems.length - errors })
    .flatMap(([noun, count]) => (count === 0 ? [] : counted(count, noun)))
    .join(", ");
}

/** A warning that a file repeats is printed once, so that it does not bury the others. */
function formatProblems(problems: readonly Problem[]): string {
  const groups = Map.groupBy(problems, (problem) =>
    isError(problem) ? problem : `${problem.file}\n${problem.message}`,
  );
  return [...groups.values()]
    .map(([first, ...others]) => {
      const lines = others.map(({ line }) => line);
      const more =
        lines.length === 0 ? "" : `\n  Also on ${plural(lines.length, "line")} ${lines.join(", ")}.`;
      return `\n${formatProblem(first!)}${more}\n`;
    })
    .join("");
}
