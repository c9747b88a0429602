/** A pass that depends on a doubtful guess is no verdict. The report asks for the option that decides. */
import type { HistoryEvent, Value } from "@lightcone/simulation";
import { canonicalText } from "@lightcone/simulation/parts";
import { initialPhrase } from "./assumptions.ts";
import { fieldOf, type Findings, isReadStep, keyName, nameOf, type Question, stepsIn } from "./task.ts";

/** The question about a history that passes as long as its reads of nil are left out. */
export const nilQuestion: Question = {
  reason:
    "The history passes only if a read of nil has an unknown result. If nil means that there was no value, a write may be lost. Choose the meaning with --nil-means.",
  choices: [
    { option: "nilMeans", value: "nothing", meaning: "if the read found no value" },
    { option: "nilMeans", value: "unknown", meaning: "if the client did not learn the result" },
  ],
};

/** The question about inferred initial values that may have leaked from other keys; null if they are plausible. */
export function initialQuestion(
  { initial, model }: Findings,
  events: readonly HistoryEvent[],
): Question | null {
  if (initial.every(({ key }) => key === null)) return null;
  const isCollection = model === "set" || model === "log";
  const keys = new Set(initial.map(({ key }) => key));
  const elsewhere = events.flatMap(writesOf).filter(([key]) => !keys.has(keyName(key)));
  const written = new Set(elsewhere.map(([, value = null]) => canonicalText(value)));
  const isLeaked = initial
    .flatMap(({ value }) => (isCollection ? (value as readonly Value[]) : [value]))
    .some((value) => written.has(canonicalText(value)));
  if (!isLeaked && new Set(initial.map(({ value }) => canonicalText(value))).size === 1) return null;
  const doubt = isLeaked
    ? "such a value is written to another key"
    : "keys usually begin with the same value";
  const empty = isCollection
    ? []
    : model === "counter"
      ? 0
      : model === "key-value"
        ? ""
        : model === "multi-register"
          ? {}
          : null;
  const inferred = Object.fromEntries(initial.map(({ key, value }) => [key ?? "", value]));
  return {
    reason: `The history passes only with ${initialPhrase(initial)}, but ${doubt}. Name the initial values with --initial.`,
    choices: [
      { option: "initial", value: empty, meaning: "if all keys began empty" },
      { option: "initial", value: inferred, meaning: "if the keys held these values at first" },
    ],
  };
}

/** The key and the value of each write that an event begins. */
function writesOf(event: HistoryEvent): Value[][] {
  const value = event.kind === "invoke" ? (fieldOf(event, "to") ?? fieldOf(event, "value")) : undefined;
  if (value === undefined) return [];
  if (nameOf(event) !== "txn") return [[fieldOf(event, "key") ?? null, value]];
  return stepsIn(value).flatMap((step) => (isReadStep(step) ? [] : [step.slice(1)]));
}
