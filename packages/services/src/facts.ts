/** The facts that a node reports. They are copied as JSON, so properties may not read values that JSON loses. */
import { isRecord, type NodeReports } from "@lightcone/simulation/parts";
import type { Process } from "./process.ts";
import { runningIfAny } from "./running.ts";

const reserved = ["waitsFor", "resumedAt"];

/** V8 keeps what async functions have captured until its next full collection, so the function has no link to its run. */
export function createReport(reports: NodeReports): (facts: unknown, options?: unknown) => void {
  return (facts, options) => {
    const process = runningIfAny();
    // A promise from outside the simulation continues after the run, when no property reads facts.
    if (process === null) return;
    if (process.reports !== reports)
      process.fail("this `report` belongs to another node. Use the one that your service was given.");
    report(process, facts, options);
  };
}

export function report(process: Process, given: unknown, options: unknown): void {
  const { reports } = process;
  const isLasting = readLasting(process, options);
  const facts: unknown = typeof given === "function" ? given(earlierFacts(process)) : given;
  if (!isRecord(facts) || typeof facts["then"] === "function")
    process.fail("report needs an object, such as report({ charges: 2 }).", null);
  const all = { ...reports.facts };
  for (const [name, value] of Object.entries(facts)) {
    if (reserved.includes(name))
      process.fail(`every state already has the field ${name}. Report another name.`, null);
    if (isLasting) reports.lasting.add(name);
    const flaws = value === undefined ? [] : flawsIn(value, [name], name, []);
    const fatal = flaws.find(({ isFatal }) => isFatal);
    if (fatal) process.fail(`facts are copied as JSON, ${fatal.reason}`, null);
    reports.lost = [
      ...(reports.lost ?? []).filter(({ path }) => path[0] !== name),
      ...flaws.map(({ path, reason }) => ({
        path,
        message: `The fact “${name}” of node ${process.name} cannot be read: facts are copied as JSON, ${reason}`,
      })),
    ];
    if (value === undefined) {
      delete all[name];
      continue;
    }
    if (!Object.hasOwn(all, name)) process.run.noteReport(name);
    all[name] = copyOf(value);
  }
  reports.facts = all;
}

const copyOf = (value: unknown): unknown => JSON.parse(JSON.stringify(value) ?? "null");

/** A function must not compute new facts from a lost value, because properties would then trust the result. */
function earlierFacts(process: Process): object {
  const { facts, lost = [] } = process.reports;
  const copy = copyOf(facts) as object;
  for (const { path, message } of lost)
    if (Object.hasOwn(copy, path[0]!))
      Object.defineProperty(copy, path[0]!, { get: () => process.fail(message, null) });
  return copy;
}

/** As the callback of `forEach`, `report` gets an index in place of options. */
function readLasting(process: Process, options: unknown): boolean {
  if (options === undefined || typeof options === "number") return false;
  const isValid =
    isRecord(options) &&
    Object.entries(options).every(([key, value]) => key === "lasting" && typeof value === "boolean");
  return isValid
    ? options["lasting"] === true
    : process.fail("the only option of report is { lasting: true }.", null);
}

/** `reason` says how JSON would change a value, as the end of a sentence. A fatal flaw is refused even if nothing reads it. */
type Flaw = { readonly path: readonly string[]; readonly reason: string; readonly isFatal: boolean };

/** The path of the first value that JSON would change; null if there is none. */
export const flawIn = (value: unknown): readonly string[] | null =>
  flawsIn(value, [], "", [])[0]?.path ?? null;

/** `name` is the path as code. A field that is undefined is not a flaw, because it reads the same if it is missing. */
function flawsIn(value: unknown, path: readonly string[], name: string, around: readonly object[]): Flaw[] {
  if (value === null || typeof value === "string" || typeof value === "boolean" || Number.isFinite(value))
    return [];
  const flaw = (reason: string, isFatal = false) => [{ path, reason, isFatal }];
  if (typeof value === "number" || value === undefined)
    return flaw(
      `which would turn ${name} from ${value} into null. Check how it is computed, or report another value.`,
    );
  if (hasJsonForm(value) && !around.includes(value)) {
    const form = value.toJSON();
    return form === null
      ? flaw(`which would turn ${name} into null. Check how it is computed: it may be an invalid date.`)
      : flawsIn(form, path, name, [...around, value]);
  }
  if (value instanceof Map || value instanceof Set)
    return flaw(`which has no Map or Set. Report [...${name}], or its size.`, path.length === 1);
  if (!isData(value))
    return flaw(
      `which would change ${name}. Report a text or a number instead, such as String(${name}).`,
      !canBeCopied(value),
    );
  if (around.includes(value))
    return flaw(`but ${name} contains itself. Report only the fields that properties need.`, true);
  const inside = [...around, value];
  const isList = Array.isArray(value);
  const flaws: Flaw[] = [];
  for (const [key, part] of isList ? value.entries() : Object.entries(value)) {
    if (part === undefined && !isList) continue;
    flaws.push(
      ...flawsIn(part, [...path, String(key)], isList ? `${name}[${key}]` : `${name}.${key}`, inside),
    );
    if (flaws.at(-1)?.isFatal) break;
  }
  return flaws;
}

function canBeCopied(value: unknown): boolean {
  try {
    copyOf(value);
    return true;
  } catch {
    return false;
  }
}

/** Such as a date or a URL, which becomes its text. */
const hasJsonForm = (value: unknown): value is { toJSON(): unknown } =>
  isRecord(value) && typeof value["toJSON"] === "function";

const isData = (value: unknown): value is object =>
  Array.isArray(value) || Object.prototype.toString.call(value) === "[object Object]";
