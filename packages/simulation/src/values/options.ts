/**
 * Checks the options of public functions. JavaScript has no compiler that would notice a mistyped option, and a test that
 * ignores the option passes for the wrong reason.
 */
import { editDistance, isRecord } from "@lightcone/base";
import { Mistake, requireOptions } from "./mistake.ts";
import { refuse } from "./shape.ts";

/** "any" is also for a value that the function checks itself. */
type Kind = "number" | "flag" | "text" | "function" | "list" | "object" | "any";

/** The values that an option takes: a kind, one of some words, or an object with options of its own. */
type Rule = Kind | readonly string[] | Rules;
type Rules = { readonly [key: string]: Rule };

/** These values mean the same to a reader and to `if`. The string "false" does not. */
const flags: readonly unknown[] = [true, false, 1, 0, "true", "yes", "1", ""];

const kinds: Readonly<Record<Kind, { holds(value: unknown): boolean; readonly wanted: string }>> = {
  number: { holds: (value) => typeof value === "number" && !Number.isNaN(value), wanted: "a number" },
  flag: { holds: (value) => flags.includes(value), wanted: "true or false" },
  text: { holds: (value) => typeof value === "string", wanted: "a string" },
  function: { holds: (value) => typeof value === "function", wanted: "a function" },
  list: { holds: (value) => typeof value === "object" && Symbol.iterator in value!, wanted: "a list" },
  object: { holds: (value) => typeof value === "object", wanted: "an object" },
  any: { holds: () => true, wanted: "a value" },
};

/** Names that people guess for an option, although they are spelled quite differently. */
const guesses: Readonly<Record<string, readonly string[]>> = {
  forMs: ["duration", "durationMs"],
  holds: ["always", "properties"],
  probability: ["chance", "loss"],
};

/** A shared object often has these options of the simulator. They resemble others by chance, as `nodes` does `znodes`. */
const sharedNames = ["atMs", "bounds", "duplication", "faults", "nodes"];

/** These options are not slips if the one that they resemble is given too, as in `{ writers, writes }`. */
const similarNames = ["mode", "voters", "votes", "writer", "writers", "writes"];

/**
 * Returns the options, in which a number that was given as a string is a number. Refuses a missing required option, a value
 * that breaks its rule, and a key that looks like a misspelling of an option.
 *
 * Other keys pass, because released programs share one object among several functions. A new function also calls
 * `refuseUnknownKeys`.
 */
export function checkedOptions<Options extends object>(
  caller: string,
  options: Options,
  rules: { readonly [Key in keyof NoInfer<Options>]-?: Rule },
  required: readonly string[] = [],
): Options {
  const checked = checkedFields(caller, "", options === null ? {} : options, rules as Rules);
  for (const key of required)
    if (checked[key] == null) refuse(checked[key], `${caller}({ ${key} })`, wantedBy((rules as Rules)[key]!));
  return checked as Options;
}

/** Refuses a misspelled or wrongly typed rule of a protocol. In `{ ...standard, typo }`, the standard rule would stay in force. */
export function checkRules<Given extends object>(caller: string, given: Given, standard: Given): void {
  if (given === standard) return;
  const names = Object.keys(standard);
  requireOptions(given, names, `The set of rules of ${caller}`);
  for (const [name, value] of Object.entries(given)) {
    const usual: unknown = standard[name as keyof Given];
    const kind = kindOfType[typeof usual];
    if (!names.includes(name)) {
      const meant = names.find((known) => resembles(name, known));
      if (meant) throw new Mistake(`${caller} has no rule "${name}": did you mean "${meant}"?`);
    } else if (value && kind && !kinds[kind].holds(value))
      refuse(value, `The rule "${name}" of ${caller}`, kinds[kind].wanted);
    else if (value && isRecord(usual)) checkRules(caller, value, usual);
  }
}

const kindOfType: Readonly<Record<string, Kind>> = {
  boolean: "flag",
  number: "number",
  function: "function",
  object: "object",
};

/** `path` leads to nested options, and ends with a dot unless it is empty. */
function checkedFields(caller: string, path: string, options: object, rules: Rules): Record<string, unknown> {
  const where = path === "" ? caller : `${caller}({ ${path.slice(0, -1)} })`;
  if (!isRecord(options)) requireOptions(options, Object.keys(rules), where);
  let checked = options as Record<string, unknown>;
  for (const key in options) {
    const value = checked[key];
    if (value == null) continue;
    if (Object.hasOwn(rules, key)) {
      const read = checkedValue(caller, path + key, value, rules[key]!);
      if (!Object.is(read, value)) checked = { ...checked, [key]: read };
    } else if (!sharedNames.includes(key)) {
      const names = Object.keys(rules);
      const meant =
        names.find((known) => checked[known] === undefined && resembles(key, known)) ??
        names.find((known) => checked[known] !== value && isSlip(key, known));
      if (meant) throw new Mistake(`${where} has no "${key}": did you mean "${meant}"?`);
    }
  }
  return checked;
}

function checkedValue(caller: string, name: string, value: unknown, rule: Rule): unknown {
  if (typeof rule === "string" ? kinds[rule].holds(value) : Array.isArray(rule) && rule.includes(value))
    return value;
  if (value === false) return value; // `isWanted && option`
  if (isRecord(rule)) return checkedFields(caller, `${name}.`, value as object, rule as Rules);
  if (rule === "number" && typeof value === "string" && parseFloat(value) === Number(value))
    return Number(value);
  return refuse(value, `${caller}({ ${name} })`, wantedBy(rule));
}

function wantedBy(rule: Rule): string {
  if (typeof rule === "string") return kinds[rule].wanted;
  return Array.isArray(rule) ? rule.map((word) => `"${word}"`).join(" or ") : kinds.object.wanted;
}

/** Stricter than `nearest`, which only gives advice: here a wrong guess would refuse a correct program. */
function resembles(key: string, known: string): boolean {
  if (`${key}Ms` === known || guesses[known]?.includes(key)) return true;
  if (known.endsWith("Ms") && key === `${known.slice(0, -2)}s`) return false; // `rounds` is not `roundMs`
  const edits = known.length < 3 ? 0 : known.length < 10 ? 1 : 2;
  if (Math.abs(key.length - known.length) > edits) return false;
  return editDistance(key.toLowerCase(), known.toLowerCase(), { exchanges: true }) <= edits;
}

/** Stricter still, for a key next to the option, as in `{ ...usual, preVot }`. A correct program may have `{ seed, seeds }`. */
function isSlip(key: string, known: string): boolean {
  if (known.length < 5 || key[0] !== known[0]) return false;
  if (stemOf(key) === stemOf(known) || similarNames.includes(key)) return false;
  return editDistance(key.toLowerCase(), known.toLowerCase(), { exchanges: true }) <= 1;
}

const stemOf = (name: string): string => name.replace(/(Ms|s)?\d?$/, "");
