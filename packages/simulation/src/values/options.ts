/**
 * Checks the options of public functions. JavaScript has no compiler that would notice a mistyped option, and a test that
 * ignores the option passes for the wrong reason.
 */
import { isRecord } from "@lightcone/base";
import { Mistake, requireOptions } from "./mistake.ts";
import { refuseKey } from "./refuse-key.ts";
import { refuse } from "./shape.ts";

/** "any" is also for a value that the function checks itself. */
type Kind = "number" | "flag" | "text" | "function" | "list" | "object" | "any";

/** The values that an option takes: a kind, one of some words, an object with options of its own, or a collection of those. */
type Rule = Kind | readonly string[] | Rules | Collection;
export type Rules = { readonly [key: string]: Rule };

class Collection {
  readonly kind: "list" | "object";
  readonly item: Rule;

  constructor(kind: "list" | "object", item: Rule) {
    this.kind = kind;
    this.item = item;
  }
}

/** The rule for a list whose items all follow one rule. */
export const eachItem = (rule: Rule): Collection => new Collection("list", rule);

/** The rule for an object with any keys, such as the names of nodes, whose values all follow one rule. */
export const eachValue = (rule: Rule): Collection => new Collection("object", rule);

const kinds: Readonly<Record<Kind, { holds(value: unknown): boolean; readonly wanted: string }>> = {
  number: { holds: (value) => typeof value === "number" && !Number.isNaN(value), wanted: "a number" },
  flag: { holds: (value) => typeof value === "boolean", wanted: "true or false" },
  text: { holds: (value) => typeof value === "string", wanted: "a string" },
  function: { holds: (value) => typeof value === "function", wanted: "a function" },
  list: { holds: (value) => typeof value === "object" && Symbol.iterator in value!, wanted: "a list" },
  object: { holds: (value) => typeof value === "object", wanted: "an object" },
  any: { holds: () => true, wanted: "a value" },
};

/**
 * Returns the options. Refuses an unknown option, a value that breaks its rule, and a missing required option.
 *
 * `rules` has a rule for each option, and the compiler notices a forgotten one. A function that checks all values itself may
 * list only the names.
 */
export function checkedOptions<Options extends object>(
  caller: string,
  options: Options,
  rules: { readonly [Key in keyof NoInfer<Options>]-?: Rule } | readonly string[],
  required: readonly string[] = [],
): Options {
  const given = (options === null ? {} : options) as Record<string, unknown>;
  if (Array.isArray(rules)) checkNames(caller, given, rules);
  else checkFields(caller, "", given, rules as Rules);
  for (const key of required)
    if (given[key] == null)
      refuse(given[key], `${caller}({ ${key} })`, describeRule((rules as Rules)[key] ?? "any"));
  return given as Options;
}

/** Refuses an unknown or wrongly typed rule of a protocol. In `{ ...standard, typo }`, the standard rule would stay in force. */
export function checkRules<Given extends object>(caller: string, given: Given, standard: Given): void {
  if (given === standard) return;
  checkNames(`The set of rules of ${caller}`, given, Object.keys(standard));
  for (const [name, value] of Object.entries(given)) {
    const usual: unknown = standard[name as keyof Given];
    const kind = kindOfType[typeof usual];
    if (value == null || usual == null) continue;
    if (kind && !kinds[kind].holds(value))
      refuse(value, `The rule "${name}" of ${caller}`, kinds[kind].wanted);
    if (isRecord(usual)) checkRules(caller, value, usual);
  }
}

/** Refuses options after the last argument that a function reads. The index and list that `map` passes are not options. */
export function refuseExtraOptions(caller: string, extra: unknown, advice = "leave them out"): void {
  if (!isRecord(extra)) return;
  const names = Object.keys(extra).join(", ");
  throw new Mistake(`${caller} does not take { ${names} } as a further argument: ${advice}.`);
}

const kindOfType: Readonly<Record<string, Kind>> = {
  boolean: "flag",
  number: "number",
  function: "function",
  object: "object",
};

function checkNames(where: string, options: object, names: readonly string[]): void {
  requireOptions(options, names, where);
  for (const key in options) if (!names.includes(key)) refuseKey(key, names, where);
}

/** `path` leads to nested options, and is empty for the outermost ones. */
function checkFields(caller: string, path: string, options: object, rules: Rules): void {
  const where = path === "" ? caller : `${caller}({ ${path} })`;
  if (!isRecord(options)) requireOptions(options, Object.keys(rules), where);
  for (const key in options) {
    if (!Object.hasOwn(rules, key)) refuseKey(key, Object.keys(rules), where);
    const value = (options as Record<string, unknown>)[key];
    if (value != null) checkValue(caller, path === "" ? key : `${path}.${key}`, value, rules[key]!);
  }
}

function checkValue(caller: string, path: string, value: unknown, rule: Rule): void {
  if (rule instanceof Collection) {
    checkValue(caller, path, value, rule.kind);
    for (const [key, item] of Object.entries(value as object))
      if (item != null) checkValue(caller, `${path}[${key}]`, item, rule.item);
  } else if (isRecord(rule)) {
    checkFields(caller, path, value as object, rule as Rules);
  } else if (typeof rule === "string" ? !kinds[rule].holds(value) : !rule.includes(value as string)) {
    refuse(value, `${caller}({ ${path} })`, describeRule(rule));
  }
}

function describeRule(rule: Rule): string {
  if (typeof rule === "string") return kinds[rule].wanted;
  if (rule instanceof Collection) return kinds[rule.kind].wanted;
  return Array.isArray(rule) ? rule.map((word) => `"${word}"`).join(" or ") : kinds.object.wanted;
}
