import { counted, listed } from "@lightcone/base";
import type { Value } from "@lightcone/simulation";
import { canonicalText } from "@lightcone/simulation/parts";
import { models } from "../specifications/models.ts";
import { brief } from "../specifications/specification.ts";
import { type ExamineOptions, isTransactional } from "./options.ts";
import { objectOf } from "./phrases.ts";
import type { Source } from "./report.ts";
import type { Findings } from "./task.ts";

/** The sentences about what was recognized and assumed. `because` says what showed the data type. */
export function assumptionsOf(findings: Findings, because: string | null, options: ExamineOptions): string[] {
  const { model, outcome } = findings;
  const isBank = model === "bank";
  const hasLevels = isTransactional(model);
  return [
    because !== null &&
      `The data type ${model} was recognized from ${because}. To choose another one, add --model.`,
    outcome !== "empty" && options.initial === undefined && initialNote(findings),
    outcome === "invalid" &&
      options.initial !== undefined &&
      `The check began with ${brief(options.initial)}, the value of --initial.`,
    hasLevels &&
      options.level === undefined &&
      "The verdict is about strict serializability, the default level. If the system promises less, add --level.",
    model === "multi-register" &&
      options.level === undefined &&
      "Linearizable transactions are strict serializable. To check a weaker isolation level, add --level.",
    !hasLevels &&
      options.level !== undefined &&
      `--level has no effect, because ${objectOf(model)} is checked for linearizability.`,
    !isBank && options.total !== undefined && "--total has no effect, because this history is not of a bank.",
  ].filter((note) => note !== false);
}

/** A note if the violation is a failed compare-and-set that counts as a comparison. */
export function failureNotes({ linearizability: verdict }: Findings, { failMeans }: Source): string[] {
  if (failMeans !== "happened" || verdict?.kind !== "illegal" || verdict.evidence.blocking.result !== false)
    return [];
  return [
    "A failed cas counts as a comparison that returned false. If it may not have run, add --fail-means not.",
  ];
}

function initialNote({ model, initial, outcome }: Findings): string | false {
  if (initial.length > 0) {
    const reason = outcome === "valid" ? "" : " The usual one explains less of it.";
    return `The check inferred ${initialPhrase(initial)} from the history.${reason} To set another one, add --initial.`;
  }
  if (model === "multi-register")
    return "Each register is assumed to begin with the first value that is read. To set the values, add --initial.";
  if (isTransactional(model) && model !== "rw-register") return false;
  if (model === "mutex" || model === "fenced-lock") return "The lock is assumed to be free at first.";
  const usual = model === "rw-register" ? null : (models[model].initial as Value);
  return `The initial value is assumed to be ${brief(usual)}. To set another one, add --initial.`;
}

/** Inferred initial values in a sentence: "the initial value 0", or `the initial values 0 for "x" and 1 for "y"`. */
export function initialPhrase(initial: Findings["initial"]): string {
  const { key, value } = initial[0]!;
  if (initial.length === 1)
    return `the initial value ${brief(value)}${key === null ? "" : ` for ${brief(key)}`}`;
  if (initial.every((each) => canonicalText(each.value) === canonicalText(value)))
    return `the initial value ${brief(value)} for ${counted(initial.length, "key")}`;
  const pairs = initial.slice(0, 4).map((each) => `${brief(each.value)} for ${brief(each.key)}`);
  const more = initial.length > 4 ? [`those of ${counted(initial.length - 4, "more key")}`] : [];
  return `the initial values ${listed([...pairs, ...more])}`;
}
