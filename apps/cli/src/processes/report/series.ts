/** The runs of `--test-count` are one test: a situation is untested only if it arose in none of them. */
import { type Entry, isUntested } from "@lightcone/histories/examine";

type Judged = Pick<Entry, "outcome" | "workload">;

const gapsOf = ({ workload }: Judged) => (workload?.checks ?? []).flatMap(({ untested = [] }) => untested);

/** Whether a run passed, or lacks only situations that another run may bring about. */
export const isFlawless = ({ outcome, workload }: Judged): boolean =>
  outcome === "valid" || (outcome === "unknown" && workload !== null && isUntested(workload));

/** The situations that arose in none of the runs. */
export const untestedIn = (runs: readonly Judged[]): string[] =>
  [...new Set(runs.flatMap(gapsOf))].filter((gap) => runs.every((run) => gapsOf(run).includes(gap)));

/** The verdict on several flawless runs. */
export function seriesText(runs: readonly Judged[]): string {
  const untested = untestedIn(runs);
  const all = `All ${runs.length} runs together:`;
  if (untested.length > 0)
    return `${all} ? untested. No run had ${untested.join(", or ")}. The lines with ? above say what to change.\n`;
  const aside = runs.some((run) => gapsOf(run).length > 0)
    ? " Each check was tested in at least one run."
    : "";
  return `${all} ✓ the program passes.${aside}\n`;
}
