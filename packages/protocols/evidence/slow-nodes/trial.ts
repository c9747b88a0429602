/** The check of termination at the end of a random run. */
import type { NodeId, Run } from "@lightcone/simulation";
import type { State } from "../../src/slow-nodes/slow-nodes.ts";

/** The correct nodes that are up but have not decided at the end of the run. */
export const undecided = (run: Run<State>): readonly NodeId[] =>
  run
    .worldAt(run.metrics.events - 1)
    .nodes.filter(
      ({ id, up, state }) => up && !(id in (run.options.byzantine ?? {})) && state?.decision === null,
    )
    .map(({ id }) => id);
