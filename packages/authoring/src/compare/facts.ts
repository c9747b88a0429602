/**
 * The facts of a result are the parts that no release may change: its verdicts, the fingerprints of its runs, whether it has an error,
 * and the numbers and booleans outside of sentences. So the library can reword any text, and add any field.
 */
import { isRecord } from "@lightcone/base";
import type { CellResult, Output } from "@lightcone/cells/runtime";
import { readPrinted } from "./printed-value.ts";

type Fields = Readonly<Record<string, unknown>>;

/** The fields whose text is a name or a hash. */
const namingFields = new Set(["fingerprint", "verdict", "kind", "outcome"]);

/** The values of the library's verdicts. They also count if a cell shows one alone, as in `show(verdict.kind)`. */
const verdicts = new Set(["ok", "illegal", "unknown", "holds", "violated", "valid", "invalid"]);

/** The fields that only explain a result or give its cost, by a field that identifies their record. */
const explanations: Readonly<Record<string, readonly string[]>> = {
  fingerprint: ["appearance"], // a run
  distinct: ["effort", "falseMatchChance", "secondSearch"], // an exploration
  findings: ["fingerprint"], // a judgment, whose fingerprint is a hash of its sentences
  says: ["account"], // a finding
};

/** The first releases repeated prints in every replay, lost the outputs of other cells' functions, and drew nothing for an error. */
export function haveFactsChanged(before: CellResult, now: CellResult, hasAllPrints: boolean): boolean {
  if ((before.error === null) !== (now.error === null)) return true;
  const contentsOf = ({ outputs }: CellResult) =>
    (hasAllPrints ? outputs : outputs.filter(wasAlwaysRecorded)).map(contentOf).filter(hasFacts);
  return hasChanged(contentsOf(before), contentsOf(now));
}

function wasAlwaysRecorded(output: Output, place: number, all: readonly Output[]): boolean {
  if ("from" in output || "isOfError" in output) return false;
  const isSamePrint = (other: Output) => other.kind === "console" && other.text === contentOf(output);
  return output.kind !== "console" || all.findIndex(isSamePrint) === place;
}

/** A sketch has only coordinates, which depend on its layout. */
function contentOf(output: Output): unknown {
  if (output.kind === "console" || output.kind === "value") return output.text;
  return output.kind === "shown" && output.shown.type !== "sketch" ? output.shown.data : null;
}

const hasFacts = (value: unknown): boolean => hasChanged(value, null);

function hasChanged(recorded: unknown, current: unknown, field = ""): boolean {
  if (recorded === current) return false;
  const before = typeof recorded === "string" ? readPrinted(recorded) : recorded;
  const now = typeof current === "string" ? readPrinted(current) : current;
  if (isFact(before, field) || isFact(now, field)) return before !== now;
  if (Array.isArray(before)) return hasListChanged(before, Array.isArray(now) ? now : []);
  return isRecord(before) && hasRecordChanged(before, isRecord(now) ? now : {}, field);
}

function isFact(value: unknown, field: string): boolean {
  if (typeof value === "string") return namingFields.has(field) || verdicts.has(value);
  return typeof value === "number" || typeof value === "boolean";
}

/** A list may gain or lose items without facts, such as sentences. */
function hasListChanged(recorded: readonly unknown[], current: readonly unknown[]): boolean {
  const isAligned = recorded.length === current.length;
  const before = isAligned ? recorded : recorded.filter(hasFacts);
  const now = isAligned ? current : current.filter(hasFacts);
  return before.length !== now.length || before.some((item, place) => hasChanged(item, now[place]));
}

/** A record may gain fields, except the `failed` of a sweep, which has one for each violated property. */
function hasRecordChanged(before: Fields, now: Fields, field: string): boolean {
  const ignored = Object.entries(explanations).flatMap(([mark, fields]) => (mark in before ? fields : []));
  return Object.keys(field === "failed" ? { ...before, ...now } : before)
    .filter((key) => !ignored.includes(key))
    .some((key) => (key in before ? hasChanged(before[key], now[key], key) : hasFacts(now[key])));
}
