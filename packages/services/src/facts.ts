/** The facts that a node reports. They are copied as JSON, so values that JSON would lose are refused. */
import { isRecord } from "@lightcone/simulation/parts";
import type { Process } from "./process.ts";
import { runningIfAny } from "./running.ts";

const reserved = ["waitsFor", "resumedAt"];

export function report(owner: Process, given: unknown, options: unknown): void {
  const process: Process = runningIfAny() ?? owner;
  if (process !== owner)
    process.fail("this `report` belongs to another node. Use the one that your service was given.");
  const { reports } = process;
  const isLasting = readLasting(process, options);
  const facts: unknown = typeof given === "function" ? given(copyOf(reports.facts)) : given;
  if (!isRecord(facts) || typeof facts["then"] === "function")
    process.fail("report needs an object, such as report({ charges: 2 }).", null);
  const all = { ...reports.facts };
  for (const [name, value] of Object.entries(facts)) {
    if (reserved.includes(name))
      process.fail(`every state already has the field ${name}. Report another name.`, null);
    if (isLasting) reports.lasting.add(name);
    if (value === undefined) {
      delete all[name];
      continue;
    }
    const flaw = flawIn(value, name, []);
    if (flaw !== null) process.fail(`facts are copied as JSON, ${flaw}`, null);
    if (!Object.hasOwn(all, name)) process.run.noteReport(name);
    all[name] = copyOf(value);
  }
  reports.facts = all;
}

const copyOf = (value: unknown): unknown => JSON.parse(JSON.stringify(value));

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

/** Says how JSON would change a value, as the end of a sentence. A field that is undefined reads the same without it. */
function flawIn(value: unknown, path: string, around: readonly object[]): string | null {
  if (value === null || typeof value === "string" || typeof value === "boolean" || Number.isFinite(value))
    return null;
  if (typeof value === "number" || value === undefined)
    return `which would turn ${path} from ${value} into null. Check how it is computed, or report another value.`;
  if (hasJsonForm(value) && !around.includes(value)) {
    const form = value.toJSON();
    return form === null
      ? `which would turn ${path} into null. Check how it is computed: it may be an invalid date.`
      : flawIn(form, path, [...around, value]);
  }
  if (value instanceof Map || value instanceof Set)
    return `which has no Map or Set. Report [...${path}], or its size.`;
  if (!isData(value))
    return `which would change ${path}. Report a text or a number instead, such as String(${path}).`;
  if (around.includes(value))
    return `but ${path} contains itself. Report only the fields that properties need.`;
  const inside = [...around, value];
  const isList = Array.isArray(value);
  for (const [key, part] of isList ? value.entries() : Object.entries(value)) {
    if (part === undefined && !isList) continue;
    const flaw = flawIn(part, isList ? `${path}[${key}]` : `${path}.${key}`, inside);
    if (flaw !== null) return flaw;
  }
  return null;
}

/** Such as a date or a URL, which becomes its text. */
const hasJsonForm = (value: unknown): value is { toJSON(): unknown } =>
  isRecord(value) && typeof value["toJSON"] === "function";

const isData = (value: unknown): value is object =>
  Array.isArray(value) || Object.prototype.toString.call(value) === "[object Object]";
