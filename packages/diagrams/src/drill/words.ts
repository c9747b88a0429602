import type { DrillAnswer, DrillField } from "@lightcone/checkers/drill-data";

/** The answer to a field, as a key prints it. */
export function answerText({ kind, unit }: DrillField, entry: DrillAnswer[string] = ""): string {
  if (typeof entry === "string") return unit === null ? entry : `${entry}${unit === "%" ? "" : " "}${unit}`;
  if (kind === "order") return entry.join(" → ");
  return entry.join(entry.some((option) => option.includes(",")) ? "; " : ", ") || "None of these";
}
