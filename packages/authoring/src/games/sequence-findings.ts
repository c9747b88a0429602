import { sizeOf, stagingOf, stillWidths } from "@lightcone/diagrams/scene";
import type { CellResult } from "@lightcone/cells/runtime";
import { readExecution } from "@lightcone/simulation";
import type { Finding } from "../cells/finding.ts";
import { drawnRuns } from "../cells/lost-captions.ts";

/** The scenes that ask for a sequence diagram, and that even a desktop would draw in another layout. */
export const sequenceFindings = (outputs: CellResult["outputs"]): Finding[] =>
  outputs.flatMap((output) => {
    const runs = drawnRuns([output]);
    if (!runs.some((run) => Object(run).appearance?.as === "sequence")) return [];
    const stagings = runs.flatMap((run) => readExecution(run) ?? []).map(stagingOf);
    if (stagings.length === 0 || sizeOf(stagings, stillWidths.wide).isSequence) return [];
    const other = runs.length > 1 ? ' Runs side by side must all have `as: "sequence"`.' : "";
    return {
      at: ["as"],
      message: "the scene does not fit into a sequence diagram, so it is drawn in another layout",
      hint: `End the run earlier, use fewer nodes or fewer fields in \`view\`, or remove \`as\`.${other}`,
      severity: "warning",
    };
  });
