/** The fields of the form of options. They have the names of the options of `examine`, and are empty by default. */
import {
  dataTypes,
  defaultLevel,
  levelNames,
  strongLevels,
  workloadNames,
} from "@lightcone/diagrams/reports";
import type { Options } from "./use-checks.ts";

/** The form has the options for which the command has a flag. */
export type FieldName = Exclude<keyof Options, "allowsInternalAnomalies">;

export type Field = {
  readonly label: string;
  /** The flag of the command. The page replaces it with the label in the sentences of a report. */
  readonly flag: string;
  /** Turns a text that is not empty into the option's value; undefined if the text is not valid. */
  readonly read: (text: string) => unknown;
} & (
  | { readonly choices: Readonly<Record<string, string>> }
  /** `wanted` completes the sentence "Write ...". */
  | { readonly example: string; readonly wanted: string }
);

const asIs = (text: string) => text;
const isYes = (text: string) => text === "yes";
const named = (names: readonly string[]) => Object.fromEntries(names.map((name) => [name, name]));

function json(text: string): unknown {
  try {
    return JSON.parse(text, (_, value: unknown) => {
      if (typeof value === "number" && !Number.isFinite(value)) throw new RangeError("not finite");
      return value;
    });
  } catch {
    return undefined;
  }
}

const number = (text: string) => (/^-?\d+(\.\d+)?$/.test(text) ? json(text) : undefined);
const count = (text: string) => (/^[1-9]\d{0,14}$/.test(text) ? Number(text) : undefined);

const share = (text: string) => (/^(?:0(?:\.\d+)?|1(?:\.0+)?)$/.test(text) ? Number(text) : undefined);

function names(text: string): unknown {
  const all = text.split(",").map((name) => name.trim());
  return all.includes("") ? undefined : all;
}

const levelChoices = {
  "": defaultLevel,
  ...named(levelNames.filter((level) => level !== defaultLevel)),
  ...named(strongLevels),
};

export const fields: Readonly<Record<FieldName, Field>> = {
  model: {
    label: "Data type",
    flag: "--model",
    read: asIs,
    choices: { "": "recognize it", ...named(dataTypes) },
  },
  level: {
    label: "Level of transactions",
    flag: "--level",
    read: asIs,
    choices: levelChoices,
  },
  consistency: {
    label: "Sets, counters and queues",
    flag: "--consistency",
    read: asIs,
    choices: { "": "linearizable", eventual: "eventual: right at the end" },
  },
  initial: {
    label: "Initial value",
    flag: "--initial",
    read: json,
    example: "0",
    wanted: 'JSON, such as 0, null or "text"',
  },
  failMeans: {
    label: "Meaning of :fail",
    flag: "--fail-means",
    read: asIs,
    choices: {
      "": "as usual in the format",
      not: "not: it did not happen",
      happened: "happened: it returned false",
    },
  },
  nilMeans: {
    label: "Meaning of a read of nil",
    flag: "--nil-means",
    read: asIs,
    choices: { "": "as usual in the format", nothing: "nothing was there", unknown: "unknown value" },
  },
  independent: {
    label: "Independent keys",
    flag: "--independent",
    read: isYes,
    choices: { "": "recognize them", yes: "yes", no: "no" },
  },
  mapping: {
    label: "Mapping of fields",
    flag: "--map",
    read: asIs,
    example: "client=id,f=op,start=call,end=return",
    wanted: "pairs with =",
  },
  workload: {
    label: "Maelstrom workload",
    flag: "--workload",
    read: asIs,
    choices: { "": "none", ...named(workloadNames) },
  },
  consistencyModels: {
    label: "Level of a workload",
    flag: "--consistency-models",
    read: (level) => [level],
    choices: levelChoices,
  },
  availability: {
    label: "Availability of a workload",
    flag: "--availability",
    read: share,
    example: "0.9",
    wanted: "a number from 0 to 1",
  },
  run: { label: "Run in a log", flag: "--run", read: count, example: "1", wanted: "a whole number from 1" },
  total: { label: "Total of a bank", flag: "--total", read: number, example: "100", wanted: "a number" },
  accounts: {
    label: "Accounts of a bank",
    flag: "--accounts",
    read: names,
    example: "0,1,2",
    wanted: "names with commas between them",
  },
  allowsNegativeBalances: {
    label: "Negative balances",
    flag: "--overdrafts",
    read: isYes,
    choices: { "": "only reported", yes: "allowed", no: "forbidden" },
  },
  limit: {
    label: "Limit of the search",
    flag: "--limit",
    read: count,
    example: "5000000",
    wanted: "a whole number from 1",
  },
};

export const fieldNames = Object.keys(fields) as readonly FieldName[];

/** The texts in the fields. */
export type Form = Readonly<Partial<Record<FieldName, string>>>;

/** The options in a form, or the first field that is not valid with a sentence about it. */
export function readForm(
  form: Form,
): { readonly options: Options } | { readonly field: FieldName; readonly problem: string } {
  const options: Record<string, unknown> = {};
  for (const name of fieldNames) {
    const field = fields[name];
    const text = form[name]?.trim() ?? "";
    if (text === "") continue;
    options[name] = field.read(text);
    if (options[name] === undefined && "wanted" in field)
      return {
        field: name,
        problem: `“${field.label}” is not valid. Write ${field.wanted}, or leave the field empty.`,
      };
  }
  return { options };
}

/** The text of a field for a value that a report proposes. */
export const textOf = (name: FieldName, value: unknown): string =>
  name === "initial"
    ? JSON.stringify(value)
    : value === true
      ? "yes"
      : value === false
        ? "no"
        : String(value);
