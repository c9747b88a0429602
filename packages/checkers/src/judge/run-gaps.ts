/** The reasons why runs without a violation do not amount to a pass. */
import type { Run, Summary } from "@lightcone/simulation";
import {
  coverageOf,
  describeCutOff,
  factGapsIn,
  gapsIn,
  gapsOfSweep,
  isCutOff,
  noExceptions,
} from "@lightcone/simulation/parts";

const noProperty =
  "The protocol has no property, so no run can fail: give it one, or judge the run in the check.";

export function listProperties({ always, onStep, monitors, eventually }: Run["protocol"]): string[] {
  return Object.keys({ ...always, ...onStep, ...monitors, ...eventually });
}

export function findRunGaps(run: Run): string[] {
  const gaps = [
    ...gapsIn(coverageOf(run, { common: run.options.faults })),
    ...factGapsIn(run.services ?? undefined),
    ...describeCutOff(Number(isCutOff(run))),
  ];
  if (listProperties(run.protocol).length === 0) gaps.push(noProperty);
  return gaps;
}

/** With its own function `wrong`, a test decides itself which operations and properties matter. */
export function findSweepGaps(summary: Summary, hasWrong: boolean): string[] {
  const { coverage, counts, failed, reached } = summary;
  if (hasWrong)
    return [
      ...gapsIn(coverage && { ...coverage, expectedOperations: {}, decided: {} }),
      ...describeCutOff(counts["cutOff"]),
    ];
  const hasProperty = Object.keys({ ...failed, ...reached }).some((name) => name !== noExceptions);
  return hasProperty ? gapsOfSweep(summary) : [...gapsOfSweep(summary), noProperty];
}
