/** Reads the arguments of `check-history`. */
import { dataTypes, levelNames, strongLevels } from "../help.ts";
import type { HistoryCommand } from "../commands.ts";
import { named, workloadArguments, workloadOptions } from "./workload-arguments.ts";

type Values = { readonly [Option in keyof typeof historyOptions]?: string | boolean };

export const historyOptions = {
  ...workloadOptions,
  model: { type: "string" },
  level: { type: "string" },
  consistency: { type: "string" },
  initial: { type: "string" },
  total: { type: "string" },
  accounts: { type: "string" },
  overdrafts: { type: "string" },
  limit: { type: "string" },
  map: { type: "string" },
  "fail-means": { type: "string" },
  "nil-means": { type: "string" },
  independent: { type: "string" },
  run: { type: "string" },
  summary: { type: "boolean" },
  json: { type: "boolean" },
  html: { type: "string" },
  svg: { type: "string" },
} as const;

/** The output of `--json` if the arguments are wrong. It has the shape of `jsonOf`, whose package is not loaded yet. */
export function refusalAsJson(error: string) {
  const run = { status: 2, interrupted: false, error, reports: [], skipped: [], unchecked: [] };
  return `${JSON.stringify({ format: "lightcone-check", version: 1, ...run }, null, 2)}\n`;
}

/**
 * @param rest The arguments that are not options.
 * @throws {Error} with a message for the user, if an argument is wrong.
 */
export function historyCommand([path, ...more]: readonly string[], values: Values): HistoryCommand {
  if (path === undefined || path === "")
    throw new Error("The file is missing: write check-history FILE, or check-history DIR --summary.");
  if (more.length > 0)
    throw new Error(`Unexpected argument "${more.join(" ")}": the command checks one file or folder.`);
  const isSummary = values.summary === true;
  if (values.svg !== undefined && isSummary)
    throw new Error("--svg draws a single history: remove --summary.");
  const given = {
    ...workloadArguments(values),
    model: named(values.model, "model", dataTypes),
    level: named(values.level, "level", [...levelNames, ...strongLevels]),
    consistency: oneOf(values, "consistency", ["linearizable", "eventual"]),
    initial: values.initial === undefined ? undefined : initialState(String(values.initial)),
    total: numberOf(values, "total", /^-?\d{1,15}(\.\d+)?$/, "a number with at most 15 digits"),
    accounts: values.accounts === undefined ? undefined : accountsIn(String(values.accounts)),
    allowsNegativeBalances: yesOrNo(values, "overdrafts"),
    limit: numberOf(values, "limit", /^[1-9]\d{0,14}$/, "a whole number from 1"),
    mapping: values.map,
    failMeans: oneOf(values, "fail-means", ["happened", "not"]),
    nilMeans: oneOf(values, "nil-means", ["nothing", "unknown"]),
    independent: yesOrNo(values, "independent"),
    run: numberOf(values, "run", /^[1-9]\d{0,14}$/, "a whole number from 1"),
  };
  return {
    name: "check-history",
    path,
    options: Object.fromEntries(Object.entries(given).filter(([, value]) => value !== undefined)),
    svg: outputOf(values, "svg"),
    html: outputOf(values, "html"),
    isJson: values.json === true,
    isSummary,
  };
}

function oneOf(values: Values, option: keyof Values, words: readonly [string, string]) {
  const given = values[option];
  if (given === undefined || words.includes(String(given))) return given;
  throw new Error(`--${option} must be "${words[0]}" or "${words[1]}", but it is "${String(given)}".`);
}

const yesOrNo = (values: Values, option: keyof Values) =>
  values[option] === undefined ? undefined : oneOf(values, option, ["yes", "no"]) === "yes";

function accountsIn(list: string) {
  const accounts = list.split(",").map((account) => account.trim());
  if (!accounts.includes("")) return accounts;
  throw new Error(`--accounts must be names with commas between them, such as 0,1,2, but it is "${list}".`);
}

function numberOf(values: Values, option: keyof Values, form: RegExp, kind: string) {
  const given = values[option];
  if (given === undefined) return undefined;
  if (form.test(String(given))) return Number(given);
  throw new Error(`--${option} must be ${kind}, but it is "${String(given)}".`);
}

function outputOf(values: Values, option: "svg" | "html") {
  const given = values[option];
  if (given === "" || given === "-")
    throw new Error(`--${option} needs the name of a file, such as report.${option}.`);
  return given === undefined ? null : String(given);
}

function initialState(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch (error) {
    const advice = `Write a number, null, a list, a record, or a text in double quotes: --initial '"a"'`;
    throw new Error(`--initial is not JSON: ${(error as Error).message}. ${advice}`, {
      cause: error,
    });
  }
}
