import { shortened } from "../../specifications/specification.ts";
import { type Recorded, types } from "../record.ts";
import { Unreadable } from "../unreadable.ts";

/** The parts of an operation that a field can hold. */
export const parts = [
  "client",
  "id",
  "outcome",
  "f",
  "key",
  "value",
  "from",
  "to",
  "amount",
  "result",
  "error",
  "time",
  "start",
  "end",
] as const;

/** A part of an operation. */
export type Part = (typeof parts)[number];

/** The functions to which a mapping can translate the names of a file. */
export const functions: readonly string[] =
  "read write cas get put append delete add remove contains increment enqueue dequeue drain push pop acquire release txn transfer".split(
    " ",
  );

/** Whether a function makes no sense without an argument. */
export const needsValue = (f: string): boolean => ["write", "put", "append", "enqueue", "push"].includes(f);

/** The nanoseconds in each unit of time. */
export const units = { ns: 1n, us: 1_000n, ms: 1_000_000n, s: 1_000_000_000n } as const;

/** The orders of day, month and year in a date such as 3/4/2024. */
export const dateOrders = ["dmy", "mdy"] as const;

/** One of `dateOrders`. */
export type DateOrder = (typeof dateOrders)[number];

/** How to read the rows of a file. Words of the file are in lower case here. */
export type Mapping = {
  /** The paths of each part. The first one that a row has counts. */
  readonly fields: Partial<Record<Part, readonly string[]>>;
  /** The outcome of each word; "*" stands for all other words. */
  readonly outcomes: ReadonlyMap<string, Recorded["type"]>;
  /** The function of each word; null if its rows are skipped. */
  readonly functions: ReadonlyMap<string, string | null>;
  /** The path of the list of rows, if the file is one object. */
  readonly rows?: string;
  readonly unit?: keyof typeof units;
  readonly dates?: DateOrder;
};

/** Jepsen's names for two parts. */
const aliases = new Map([
  ["process", "client"],
  ["type", "outcome"],
]);

/** Reads a mapping such as `client=id,f=input.type,read=Get|Scan`. */
export function parseMapping(text: string): Mapping {
  const fields: Mapping["fields"] = {};
  const outcomes = new Map<string, Recorded["type"]>();
  const renamed = new Map<string, string | null>();
  const settings: { rows?: string; unit?: keyof typeof units; dates?: DateOrder } = {};
  for (const entry of text.split(/[,\n]/).filter((each) => each.trim() !== "")) {
    const split = entry.indexOf("=");
    if (split === -1)
      refuse(`"${shortened(entry.trim())}" has no "=": write entries such as client=client_id`);
    const written = entry.slice(0, split).trim().toLowerCase();
    const name = aliases.get(written) ?? written;
    const words = entry
      .slice(split + 1)
      .split("|")
      .map((word) => word.trim());
    const part = parts.find((each) => each === name);
    const type = types.find((each) => each === name);
    if (part !== undefined) {
      if (fields[part] !== undefined) refuse(`"${part}" occurs twice: write alternatives as ${part}=a|b`);
      fields[part] = words.filter((word) => word !== "");
    } else if (type !== undefined) for (const word of words) outcomes.set(word.toLowerCase(), type);
    else if (name === "skip" || functions.includes(name))
      for (const word of words) renamed.set(word.toLowerCase(), name === "skip" ? null : name);
    else if (name === "rows") settings.rows = words[0]!;
    else if (name === "unit") settings.unit = unitOf(words[0]!);
    else if (name === "dates")
      settings.dates =
        dateOrders.find((order) => order === words[0]!.toLowerCase()) ??
        refuse("dates must be dmy (day first) or mdy (month first)");
    else
      refuse(
        `"${shortened(written)}" is unknown. Before "=" comes a part (${parts.join(", ")}), an outcome (${types.join(", ")}), a function (${functions.join(", ")}), skip, rows, unit or dates`,
      );
  }
  return { fields, outcomes, functions: renamed, ...settings };
}

const unitOf = (word: string): keyof typeof units =>
  Object.hasOwn(units, word)
    ? (word as keyof typeof units)
    : refuse(`the unit is "${shortened(word)}", but must be ns, us, ms or s`);

function refuse(reason: string): never {
  throw new Unreadable(1, `in the mapping, ${reason}`, { option: "mapping", proposals: [] });
}

const usualOutcomes: Readonly<Record<Recorded["type"], readonly string[]>> = {
  invoke: ["invoke", "call", "start", "begin", "request"],
  ok: ["ok", "success", "succeeded", "return", "committed", "true"],
  fail: ["fail", "aborted"],
  info: ["info", "unknown", "timeout", "timed-out", "timed_out", "indeterminate"],
};

/** The outcome of a word. Words such as "error" have none, because they do not say whether the operation took effect. */
export const outcomeOf = (word: string, { outcomes }: Mapping): Recorded["type"] | undefined =>
  outcomes.get(word) ?? types.find((type) => usualOutcomes[type].includes(word)) ?? outcomes.get("*");
