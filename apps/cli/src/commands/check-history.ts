import type { DataType, ExamineOptions } from "@lightcone/histories/examine";
import { command, noMore } from "../command.ts";
import {
  levelNames,
  named,
  strongLevels,
  workloadArguments,
  workloadOptions,
} from "../histories/workload-options.ts";
import { flag, text, type Values } from "../parse-options.ts";

export type HistoryCommand = {
  /** A file, a folder, or "-" for the standard input. */
  readonly path: string;
  readonly options: Omit<ExamineOptions, "file">;
  readonly svg: string | null;
  readonly html: string | null;
  readonly isJson: boolean;
  readonly isSummary: boolean;
};

/** The data types of the history checker. They are repeated here so that the help need not load it. */
export const dataTypes: readonly DataType[] = [
  "register",
  "cas-register",
  "key-value",
  "multi-register",
  "queue",
  "stack",
  "log",
  "counter",
  "set",
  "fenced-lock",
  "mutex",
  "list-append",
  "rw-register",
  "set-add",
  "mixed",
  "whole-set",
  "bank",
];

const levels = [...levelNames, ...strongLevels];

const options = {
  model: text(
    "MODEL",
    `the data type. By default, the command recognizes it from the operations: ${dataTypes.join(", ")}`,
  ),
  level: text(
    "LEVEL",
    `for transactions, the level that decides the exit status (default strict-serializable): ${levels.join(", ")}`,
  ),
  ...workloadOptions,
  workload: {
    ...workloadOptions.workload,
    help: `judges a history of Maelstrom by the promises of its workload, including progress: ${workloadOptions.workload.help}`,
  },
  initial: text("JSON", `the initial state, if it is not the usual one: --initial '{"x":0,"y":0}'`),
  total: text("NUMBER", "for a bank, the sum of all balances"),
  accounts: text("A,B,C", "for a bank, the accounts that every read must list"),
  overdrafts: text(
    "yes|no",
    "for a bank, whether a balance may be below zero. By default, it is only reported",
  ),
  consistency: text(
    "MODEL",
    "for sets, counters and queues: linearizable (default), or eventual to judge only the final contents",
  ),
  limit: text(
    "COUNT",
    "the number of configurations that the search may keep (default 5000000). If it needs more, the verdict is unknown. For transactions, the steps of each search for an order",
  ),
  map: text(
    "MAPPING",
    "the fields of any JSON or CSV file: --map client=id,f=op,value=arg,result=out,start=t0,end=t1",
  ),
  "fail-means": text(
    "MEANING",
    'the meaning of :fail. With "not", the operation did not happen (default). With "happened", a failed cas returned false, and other operations may have taken effect (default for log lines)',
  ),
  "nil-means": text(
    "MEANING",
    'a read of nil found "nothing", or its value is "unknown" (default for files of Knossos)',
  ),
  independent: text(
    "yes|no",
    "whether each value is a pair of a key and a value. By default, the values decide",
  ),
  run: text("NUMBER", "the run to check, if a log contains several"),
  summary: flag("prints one line for each file, and totals"),
  json: flag("prints only JSON"),
  html: text("OUT", "writes a self-contained page with the verdict and its picture"),
  svg: text("OUT", "writes a picture of the history or of the cycle"),
};

type Given = Values<typeof options>;

export const checkHistory = command({
  name: "check-history",
  about:
    "Recorded histories. The command checks objects for linearizability, and transactions for isolation levels.",
  usage: {
    "check-history FILE": "prints the verdict with an explanation",
    "check-history DIR --summary": "does so for each history in a folder, in one line",
  },
  options,
  notes:
    "FILE is a history from Jepsen, Knossos, Elle, Porcupine, Maelstrom, PolySI or Lightcone, any JSON or CSV with --map, the folder of a run, or - for the standard input. It may be compressed with gzip, and may be UTF-8, Windows-1252, or UTF-16 with a byte order mark. " +
    "The exit status is 0 if all histories are valid, 1 if one is not, 2 if one is unknown, untested, unclear or unreadable, and 130 after Ctrl+C, which prints the results so far. SIGHUP and SIGTERM do the same, with 129 and 143.",
  read: ({ positionals, values }) => historyCommand(positionals, values),
  refuseAsJson: refusalAsJson,
  run: async (request, { cwd, print }) =>
    (await import("../histories/check-history.ts")).checkHistory(request, cwd, print),
});

/** The output of `--json` if the arguments are wrong. It has the shape of `jsonOf`, whose package is not loaded yet. */
export function refusalAsJson(error: string) {
  const run = { status: 2, interrupted: false, error, reports: [], skipped: [], unchecked: [] };
  return `${JSON.stringify({ format: "lightcone-check", version: 1, ...run }, null, 2)}\n`;
}

/** @throws {Error} with a message for the user, if an argument is wrong. */
export function historyCommand([path, ...more]: readonly string[], values: Given): HistoryCommand {
  if (path === undefined || path === "")
    throw new Error("The file is missing: write check-history FILE, or check-history DIR --summary.");
  noMore(more, ": the command checks one file or folder.");
  const isSummary = values.summary === true;
  if (values.svg !== undefined && isSummary)
    throw new Error("--svg draws a single history: remove --summary.");
  const given = {
    ...workloadArguments(values),
    model: named(values.model, "model", dataTypes),
    level: named(values.level, "level", levels),
    consistency: oneOf(values, "consistency", ["linearizable", "eventual"]),
    initial: values.initial === undefined ? undefined : initialState(values.initial),
    total: numberOf(values, "total", /^-?\d{1,15}(\.\d+)?$/, "a number with at most 15 digits"),
    accounts: values.accounts === undefined ? undefined : accountsIn(values.accounts),
    allowsNegativeBalances: yesOrNo(values, "overdrafts"),
    limit: numberOf(values, "limit", /^[1-9]\d{0,14}$/, "a whole number from 1"),
    mapping: values.map,
    failMeans: oneOf(values, "fail-means", ["happened", "not"]),
    nilMeans: oneOf(values, "nil-means", ["nothing", "unknown"]),
    independent: yesOrNo(values, "independent"),
    run: numberOf(values, "run", /^[1-9]\d{0,14}$/, "a whole number from 1"),
  };
  return {
    path,
    options: Object.fromEntries(Object.entries(given).filter(([, value]) => value !== undefined)),
    svg: outputOf(values, "svg"),
    html: outputOf(values, "html"),
    isJson: values.json === true,
    isSummary,
  };
}

function oneOf(values: Given, option: keyof Given, words: readonly [string, string]) {
  const given = values[option];
  if (given === undefined || words.includes(String(given))) return given;
  throw new Error(`--${option} must be "${words[0]}" or "${words[1]}", but it is "${String(given)}".`);
}

const yesOrNo = (values: Given, option: keyof Given) =>
  values[option] === undefined ? undefined : oneOf(values, option, ["yes", "no"]) === "yes";

function accountsIn(list: string) {
  const accounts = list.split(",").map((account) => account.trim());
  if (!accounts.includes("")) return accounts;
  throw new Error(`--accounts must be names with commas between them, such as 0,1,2, but it is "${list}".`);
}

function numberOf(values: Given, option: keyof Given, form: RegExp, kind: string) {
  const given = values[option];
  if (given === undefined) return undefined;
  if (form.test(String(given))) return Number(given);
  throw new Error(`--${option} must be ${kind}, but it is "${String(given)}".`);
}

function outputOf(values: Given, option: "svg" | "html") {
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
