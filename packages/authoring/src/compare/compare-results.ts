/** Compares a recorded result with the current one. Every field is a result unless this file says otherwise. */
import type { CellResult } from "@lightcone/runtime";
import { isRecord } from "@lightcone/simulation/parts";
import { isAdviceCorrected, isShortenedPrint, withoutChangedAdvice } from "./earlier-advice.ts";
import { withoutChangedPrints } from "./earlier-prints.ts";
import { readPrinted } from "./printed-value.ts";
import { isReworded, isRewritten, type Vocabulary } from "./wording.ts";

/** Memory figures, the events that a cell spends and the layout of a file count as no difference. */
export type Difference = "none" | "presentation" | "result";

type Fields = Readonly<Record<string, unknown>>;

/** The library's fields that describe the cost of a computation. */
const costs = new Set(["bytes", "effort", "falseMatchChance"]);
/** The library's fields that put other fields into words. */
const explanations = new Set(["why", "checked", "story", "says", "words", "model", "message"]);
/** The library's remarks and advice, which grow with its releases. The verdict on each isolation level is in `levels`. */
const remarks = new Set(["notCovered", "missingAssumptions", "secondSearch", "rulesOut", "notes", "hint"]);
/** The library's fields whose keys come from the author or from the run, so that a new key is a new result. */
const data = new Set([
  "states",
  "state",
  "messages",
  "operation",
  "result",
  "value",
  "rows",
  "counts",
  "failed",
  "reached",
  "measures",
]);
/** The fields by which a printed record is recognized as the library's. */
const shapes = [
  ["distinct", "generated", "verdict"],
  ["kind", "evidence"],
  ["kind", "linearization"],
  ["kind", "counterexample"],
  ["levels", "anomalies"],
  ["read-committed", "strict-serializable"],
  ["runs", "failed", "reached"],
  ["requests", "succeeded", "checks"],
];

/** Whether a result is the recorded one in everything but the memory figures, which depend on the engine. */
export function isExactly(recorded: unknown, result: CellResult): boolean {
  return areSame(recorded, JSON.parse(JSON.stringify(result)), true);
}

function areSame(before: unknown, now: unknown, inLibrary: boolean): boolean {
  if (before === now) return true;
  if (typeof before === "string" && typeof now === "string") {
    const printed = readPrinted(now);
    return (
      printed !== null &&
      withoutMemory(before) === withoutMemory(now) &&
      areSame(readPrinted(before), printed, false)
    );
  }
  if (Array.isArray(before) && Array.isArray(now))
    return before.length === now.length && now.every((item, at) => areSame(before[at], item, inLibrary));
  if (!isRecord(before) || !isRecord(now)) return false;
  const isLibrary = inLibrary || hasLibraryShape(now);
  return Object.keys({ ...before, ...now }).every((key) =>
    isLibrary && key === "bytes"
      ? typeof before[key] === typeof now[key]
      : areSame(before[key], now[key], isLibrary && !isAuthored(key, now)),
  );
}

const withoutMemory = (text: string) => text.replace(/\bbytes"?: ?\d+/g, "bytes");

const hasLibraryShape = (fields: Fields): boolean =>
  shapes.some((keys) => keys.every((key) => key in fields));

/** Whether this field of one of the library's records holds the author's data. */
const isAuthored = (key: string, parent: Fields): boolean =>
  data.has(key) || (key === "data" && ["chart", "figure", "editors"].some((type) => type === parent["type"]));

/** Short clues serve as the advice of an account, so a text can move between the two fields. */
const adviceIn = ({ advice, clues }: Fields): string => [advice, clues].join("\n");

const worst = (all: readonly Difference[]): Difference =>
  all.includes("result") ? "result" : all.includes("presentation") ? "presentation" : "none";

const withoutNumbers = (text: string) => text.replace(/\d[\d.,]*/g, "0");

/** The comparison for other people's courses, which tolerates a new release's wording. `own` is the vocabulary of the cell's code. */
export function compareResults(
  recorded: unknown,
  result: CellResult,
  own: Vocabulary,
  hasAllPrints = false,
): Difference {
  const current = JSON.parse(JSON.stringify(result)) as CellResult;
  const whole = compare(recorded, current, true);
  const rest = whole === "result" && !hasAllPrints ? withoutChangedPrints(recorded, current) : null;
  return rest === null ? whole : worst([compare(...rest, true), "presentation"]);

  function compare(before: unknown, now: unknown, inLibrary: boolean): Difference {
    if (before === now) return "none";
    if (typeof before === "string" && typeof now === "string") return compareTexts(before, now);
    if (Array.isArray(before) && Array.isArray(now))
      return before.length === now.length
        ? worst(now.map((item, at) => compare(before[at], item, inLibrary)))
        : "result";
    if (!isRecord(before) || !isRecord(now) || Array.isArray(before) || Array.isArray(now)) return "result";
    const isLibrary = inLibrary || hasLibraryShape(now);
    return worst(
      Object.keys({ ...before, ...now }).map((key) =>
        isLibrary ? compareField(key, before, now) : compare(before[key], now[key], false),
      ),
    );
  }

  function compareField(key: string, recordedParent: Fields, parent: Fields): Difference {
    const before = recordedParent[key];
    const now = parent[key];
    if (before === now || costs.has(key) || (key === "events" && "outputs" in parent)) return "none";
    if (before === undefined) return "presentation";
    const difference = compare(before, now, !isAuthored(key, parent));
    if (difference !== "result") return difference;
    if (key === "appearance" && "fingerprint" in parent) return "presentation";
    // The wrong answer is the result, and a release may explain it with other operations and values.
    if (key === "why" && "blocking" in parent) return "presentation";
    if (key === "headline" && "checked" in parent) return "presentation";
    const isAdvice = ["advice", "clues"].includes(key) && "headline" in parent;
    if (isAdvice && isAdviceCorrected(adviceIn(recordedParent), adviceIn(parent))) return "presentation";
    // The fingerprint of a judgment is a hash of its sentences, and its signature repeats its findings.
    if (remarks.has(key) || ("findings" in parent && ["fingerprint", "signature"].includes(key)))
      return "presentation";
    const isExplanation = explanations.has(key) && typeof before === "string" && typeof now === "string";
    return isExplanation && isRewritten(before, now, own) ? "presentation" : "result";
  }

  function compareTexts(before: string, now: string): Difference {
    if (isShortenedPrint(before, now)) return "presentation";
    const [restBefore, restNow] = withoutChangedAdvice(before, now);
    if (restBefore !== before || restNow !== now)
      return worst([compare(restBefore, restNow, false), "presentation"]);
    const old = readPrinted(before);
    const value = readPrinted(now);
    if (old === null || value === null) return isReworded(before, now, own) ? "presentation" : "result";
    const isSameLayout = withoutNumbers(before) === withoutNumbers(now);
    return worst([compare(old, value, false), isSameLayout ? "none" : "presentation"]);
  }
}
