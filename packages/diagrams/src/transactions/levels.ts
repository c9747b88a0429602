import { listed } from "@lightcone/base";
import {
  isolationLevels,
  levelName,
  levelsThat,
  type LevelFinding,
  type TransactionVerdict,
} from "@lightcone/histories/transactions";
import { displayed } from "./picture.ts";

/** A row of the table of levels. `detail` follows `finding`, and may be empty. */
export type LevelRow = {
  readonly name: string;
  readonly kind: LevelFinding["kind"];
  readonly finding: string;
  readonly detail: string;
};

const findings = { holds: "Holds.", violated: "Ruled out.", unknown: "Unknown." };

/** The six levels, weakest first. Of the levels that hold, only the strongest gives its reason, and no row repeats the one above. */
export function levelRows(verdict: TransactionVerdict): readonly LevelRow[] {
  const strongest = levelsThat("holds", verdict).at(-1);
  let above = "";
  return isolationLevels.map((level) => {
    const { kind, why } = verdict.levels[level];
    if (kind === "holds" && verdict.counts.committed === 0)
      return {
        name: levelName(level),
        kind: "unknown",
        finding: "Untested.",
        detail: "No transaction committed.",
      };
    const names = verdict.anomalies.flatMap(({ rulesOut, names }) =>
      rulesOut.includes(level) ? names.slice(0, 1) : [],
    );
    const reason =
      kind === "violated" && names.length > 0 ? `Evidence: ${listed([...new Set(names)])}.` : why;
    const isRepeated = kind === "unknown" && reason === above;
    above = reason;
    const detail = isRepeated
      ? "The reason is the same."
      : kind === "holds" && level !== strongest
        ? ""
        : displayed(reason);
    return { name: levelName(level), kind, finding: findings[kind], detail };
  });
}
