/** Judges an earlier answer with today's drill, which its author may have edited since. */
import type { Translation } from "@lightcone/base";
import { type DrillCase, fingerprintOf, keyOf, questionHashOf, verdictIn } from "./case.ts";
import type { DrillAnswer } from "./data.ts";
import type { Drill } from "./define-drill.ts";
import type { Field } from "./fields.ts";
import { tidy } from "./read-typed.ts";

export type EarlierAnswer = {
  readonly answer: DrillAnswer;
  readonly fingerprint: string;
  readonly questionHash?: string | undefined;
};

export type Rechecked = {
  /** `key`: the question is still the same. `unknown`: it may be another one. */
  readonly change: "none" | "key" | "unknown";
  readonly isAccepted: boolean;
};

export function recheck(
  made: DrillCase,
  { answer, fingerprint, questionHash }: EarlierAnswer,
  translation?: Translation,
): Rechecked {
  const isAccepted = verdictIn(translation, made, answer, false).outcome === "right";
  const hadKey = (key: DrillAnswer) => fingerprintOf(made, key) === fingerprint;
  if (hadKey(keyOf(made))) return { change: "none", isAccepted };
  // Receipts of release 1.1.0 have only the fingerprint. If another key reproduces it, nothing else has changed.
  const isSameQuestion =
    questionHash === undefined
      ? isAccepted && mistakenKeys(made).some(hadKey)
      : questionHash === questionHashOf(made);
  return { change: isSameQuestion ? "key" : "unknown", isAccepted };
}

/** The same for a drill whose methods an author has written. Its fields are unknown, so no mistaken keys can be tried. */
export function recheckByJudging(
  drill: Drill,
  seed: number,
  { answer, fingerprint, questionHash }: EarlierAnswer,
  translation?: Translation,
): Rechecked {
  const verdict = drill.judge(seed, answer, translation);
  const isAccepted = verdict.outcome === "right";
  if (drill.variant(seed).fingerprint === fingerprint) return { change: "none", isAccepted };
  const isSameQuestion = questionHash !== undefined && questionHash === verdict.questionHash;
  return { change: isSameQuestion ? "key" : "unknown", isAccepted };
}

type Slip = (right: number) => number;

const slips: readonly Slip[] = [0.5, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 100, 1000].flatMap((by): Slip[] => [
  (right) => right + by,
  (right) => right - by,
  (right) => right * by,
  (right) => right / by,
]);

/** The keys that a small mistake gives, in one field or in the numbers of all fields. */
function mistakenKeys(made: DrillCase): DrillAnswer[] {
  const key = keyOf(made);
  const named = Object.entries(made.fields);
  return [
    ...named.flatMap(([name, field]) => mistakenEntries(field).map((entry) => ({ ...key, [name]: entry }))),
    ...slips.map((slip) => Object.fromEntries(named.map(([name, field]) => [name, slipped(field, slip)]))),
  ];
}

function mistakenEntries(field: Field): readonly Field["entry"][] {
  const { kind, options } = field.form;
  if (kind === "choice") return options;
  if (kind === "choices")
    return options.map((toggled) =>
      options.filter((each) => field.entry.includes(each) !== (each === toggled)),
    );
  return slips.map((slip) => slipped(field, slip));
}

function slipped({ form: { kind }, entry }: Field, slip: Slip): Field["entry"] {
  if (kind !== "number" && kind !== "numbers") return entry;
  return String(entry).replace(/[^, ]+/g, (number) => String(tidy(slip(Number(number)))));
}
