/** The matrix in words, as tables for a page. */
import { agreement } from "@lightcone/checkers/impossibility";
import { checkedOptions } from "@lightcone/simulation/parts";
import { candidates } from "./candidates/index.ts";
import type { Entry } from "./entry.ts";
import { entryOf, isGuaranteed } from "./record.ts";
import { failures as allFailures, type Failures, type Setting, timings } from "./settings.ts";
import { boundOf, sizesOf } from "./table-one.ts";

/** A cell of a table. With `turns`, it sets inputs of the lesson, to show the entry. */
export type Cell = string | { readonly text: string; readonly turns: Readonly<Record<string, string>> };
export type Table = {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly [string, ...Cell[]])[];
};

/**
 * The result for a protocol in a few words. "Not broken" means that no attack succeeded, but that no proof covers the
 * setting.
 *
 * @example
 * verdictOf(entryOf({ protocol: "FloodSet", timing: "late messages", failures: "crash", fewer: false })!);
 */
export function verdictOf(entry: Entry): string {
  const { safety, liveness, explored } = entry;
  if (safety) return safety.breaks === agreement ? "disagrees" : "decides wrongly";
  if (liveness === "FLP") return "may never end";
  if (liveness) return "gets stuck";
  if (explored?.all) return "holds, all explored";
  return isGuaranteed(entry) ? "holds" : "not broken";
}

/**
 * The results of all protocols for one kind of failure, with a row for each protocol and a column for each timing, at
 * the bound or with fewer nodes. Its cells set the inputs `protocol` and `timing`.
 *
 * @example
 * tableOf("crash");
 */
export const tableOf = (failures: Failures, options: { readonly fewer?: boolean } = {}): Table => {
  const { fewer = false } = checkedOptions("tableOf", options, { fewer: "flag" });
  return {
    columns: [
      "",
      ...timings.map((timing) => {
        const { nodes, faulty } = sizesOf({ timing, failures })[Number(fewer)]!;
        return `${timing}: ${faulty} of ${nodes} may fail`;
      }),
    ],
    rows: candidates.map(({ name: protocol }) => [
      protocol,
      ...timings.map((timing): Cell => {
        const entry = entryOf({ protocol, timing, failures, fewer });
        return entry ? { text: verdictOf(entry), turns: { protocol, timing } } : "needs signatures";
      }),
    ]),
  };
};

/**
 * Table I of Dwork, Lynch & Stockmeyer (1988), with evidence from the matrix: the published bound, a protocol that
 * holds with this number of nodes, and its result with one node fewer. "Cited" means that the bound is about all
 * possible protocols.
 *
 * @example
 * tableOne();
 */
export const tableOne = (): Table => ({
  columns: ["", ...timings],
  rows: allFailures.map((failures) => [
    failures,
    ...timings.map((timing) => `${boundOf({ timing, failures })}: ${evidenceFor({ timing, failures })}`),
  ]),
});

/**
 * The evidence of the matrix for a bound of the table.
 *
 * @example
 * evidenceFor({ timing: "late messages", failures: "crash" });
 */
export function evidenceFor(setting: Setting): string {
  const bound = boundOf(setting);
  if (bound === "infinity") return "cited";
  const holding = candidates
    .map(({ name: protocol }) => entryOf({ protocol, ...setting, fewer: false }))
    .find((entry) => entry && !entry.safety && !entry.liveness && isGuaranteed(entry));
  if (!holding) return "no protocol here holds";
  const { protocol, nodes } = holding;
  const works = `${protocol} holds with ${nodes}`;
  if (bound === "t") return works;
  const fewer = entryOf({ protocol, ...setting, fewer: true })!;
  return `${works}, and ${verdictOf(fewer)} with ${fewer.nodes}${bound === "2t to 2t + 1" ? "; the gap is cited" : ""}`;
}
