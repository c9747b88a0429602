import { labTypeProblems, runTrials, trialsOf } from "@lightcone/authoring/labs";
import { formatProblem } from "@lightcone/authoring/course";
import { isError } from "@lightcone/mdx";
import type { LabContext } from "./context.ts";
import type { VerifyLab } from "../commands/lab.ts";

/** Judges the solutions, reference versions and bugs of a lab, and prints every verdict. */
export async function verify({ only, seedFactor }: VerifyLab, context: LabContext): Promise<number> {
  const { lab, stage, print, refuse } = context;
  const { trials, problems } = trialsOf(lab);
  const grading = { ...context, cache: context.cache ?? undefined };
  if (only.length === 0 && stage === undefined) problems.push(...labTypeProblems(lab, grading));
  for (const problem of problems) print(`✗ ${formatProblem(problem)}\n`);
  const names = new Set(trials.flatMap(({ group, name }) => [group, name]));
  const unknown = only.find((name) => !names.has(name));
  if (unknown !== undefined)
    return refuse(`--only cannot be "${unknown}". Choose among ${[...names].join(", ")}.`);
  const isChosen = (each: unknown) => stage === undefined || each === stage;
  const chosen = trials
    .filter(({ name, group }) => only.length === 0 || only.includes(name) || only.includes(group))
    .filter(({ name, group, fails }) => group !== "bugs" || only.includes(name) || isChosen(fails))
    .map((trial) => ({
      ...trial,
      seeds: { seedFactor },
      passes: trial.passes.filter(isChosen),
      fails: [trial.fails].find(isChosen),
    }))
    .filter(({ passes, fails }) => passes.length > 0 || fails !== undefined);
  if (chosen.length === 0) return refuse("Nothing matches both --only and --stage.");
  const found = await runTrials(lab, chosen, grading, ({ text, problem }) =>
    print(problem === null ? `✓ ${text}\n` : `✗ ${formatProblem(problem)}\n`),
  );
  return [...problems, ...found].some(isError) ? 1 : 0;
}
