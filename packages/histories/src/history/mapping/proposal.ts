import type { Row } from "../record.ts";
import { functions, type Mapping, needsValue, outcomeOf, type Part, parts } from "./mapping.ts";
import { leavesOf, valueAt, wordOf } from "./paths.ts";

/** Common names of each part, without case and punctuation. They only make a proposal, which the user confirms. */
const commonNames: Readonly<Record<Part, RegExp>> = {
  client: /^(?:client|process|proc|thread|worker|session|actor|user)(?:id)?$|^[pct]id$/,
  id: /^(?:op|operation|request|req|call)?id$/,
  outcome: /^(?:outcome|status|state|type|kind|event|eventtype|phase|ok|success)$/,
  f: /^(?:f|fn|func|function|op|operation|optype|method|action|command|cmd|type|kind)$/,
  key: /^(?:key|k|register|object)$/,
  value: /^(?:value|val|v|arg|args|argument|input|data|element|item)$/,
  from: /^(?:from|old|oldvalue|expected|expect|prev|prevvalue)$/,
  to: /^(?:to|new|newvalue)$/,
  amount: /^amount$/,
  result: /^(?:result|res|ret|output|out|response|returned|returnvalue|readvalue|observed)$/,
  error: /^(?:error|err|exception)$/,
  time: /^(?:time|timestamp|ts|at|t)(?:[num]?s)?$/,
  start:
    /^(?:t0|t?start|started|t?begin|call|called|invoke|invoked|invocation|sent)(?:at|time|ts|timestamp)?(?:[num]?s)?$/,
  end: /^(?:t1|t?end|ended|stop|done|received|finish|finished|return|returned|complete|completed|completion|response(?=at|t))(?:at|time|ts|timestamp)?(?:[num]?s)?$/,
};

/** Times come first, because their names are the most specific. */
const order: readonly Part[] = ["start", "end", "client", "outcome", "f", "key", "result", "value"];

const simple = (name: string): string => name.toLowerCase().replace(/[^a-z\d]/g, "");
const lastName = (path: string): string => simple(path.slice(path.lastIndexOf(".") + 1));
const isAnswer = (path: string): boolean => /^(?:output|out|result|response|reply)\./i.test(path);

/** The different words in a field. */
export const wordsAt = (rows: readonly Row[], paths: readonly string[]): readonly string[] => [
  ...new Set(
    rows.map(({ value }) => wordOf(paths.map((path) => valueAt(value, path)).find((v) => v !== undefined))),
  ),
];

/** The fields of a mapping, with a guess for each part that it lacks. */
export function guessFields(
  rows: readonly Row[],
  paths: readonly string[],
  mapping: Mapping,
): Mapping["fields"] {
  const fields = { ...mapping.fields };
  const sample = rows.slice(0, 1000);
  const isFree = (path: string) => !Object.values(fields).some((used) => used.includes(path));
  const leaves = leavesOf(paths);
  const holds = (path: string, test: (word: string) => boolean) => wordsAt(sample, [path]).some(test);
  const fits = (part: Part, path: string): boolean => {
    const name = lastName(path);
    if (part === "result" && isAnswer(path) && commonNames.value.test(name)) return true;
    if (!commonNames[part].test(name)) return false;
    if (part === "end" && path === "end" && !holds(path, (word) => word !== "")) return true; // only timeouts
    if (part === "start" || part === "end") return holds(path, (word) => /^-?\d|\d:\d\d/.test(word));
    if (part === "outcome" && commonNames.f.test(name))
      return holds(path, (word) => outcomeOf(word, mapping) !== undefined);
    if (part === "id" || part === "time") return fields.start === undefined;
    return part !== "value" || !isAnswer(path);
  };
  for (const part of new Set([...order, ...parts])) {
    if (fields[part] !== undefined) continue;
    const whole = part === "value" || part === "result" ? paths.filter((path) => simple(path) === part) : [];
    const found = [...leaves, ...whole].find((path) => isFree(path) && fits(part, path));
    if (found !== undefined) fields[part] = [found];
  }
  return fields;
}

/** The fields that no part uses. Numbers of rows are not worth a mention. */
export function unusedIn(paths: readonly string[], fields: Mapping["fields"]): readonly string[] {
  const used = Object.values(fields).flat();
  const overlap = (a: string, b: string) => `${a}.`.startsWith(`${b}.`) || b.startsWith(`${a}.`);
  return leavesOf(paths).filter(
    (path) => simple(path) !== "index" && !used.some((each) => overlap(path, each)),
  );
}

const commonFunctions: Readonly<Record<string, RegExp>> = {
  read: /^(?:r|load|fetch|select|lookup)$/,
  write: /^(?:w|set|store|update)$/,
  cas: /^compare.?and.?(?:set|swap)$/,
  delete: /^del$/,
  enqueue: /^(?:enq|offer)$/,
  dequeue: /^(?:deq|poll)$/,
  acquire: /^lock$/,
  release: /^unlock$/,
  increment: /^incr?$/,
};

/** Stands for a field that a mapping needs, if no name suggests one. */
const placeholder = "FIELD";

/** A mapping to try, as text. It keeps what `mapping` says, except for fields that the file does not have. */
export function proposal(rows: readonly Row[], paths: readonly string[], mapping: Mapping): string {
  const exists = (path: string) => rows.some(({ value }) => valueAt(value, path) !== undefined);
  const kept = Object.entries(mapping.fields).filter(([, own]) => own.every(exists));
  const fields = guessFields(rows, paths, { ...mapping, fields: Object.fromEntries(kept) });
  const outcomes = fields.outcome === undefined ? [] : wordsAt(rows, fields.outcome);
  const newOutcomes = outcomes
    .filter((word) => outcomeOf(word, mapping) === undefined)
    .slice(0, 10)
    .map((word) => [word, guessOutcome(word, fields)] as const);
  const types = [...mapping.outcomes, ...newOutcomes];
  // Rows without invocations are whole operations, and only their times can order them.
  const hasInvocations =
    types.some(([, type]) => type === "invoke") ||
    outcomes.some((word) => outcomeOf(word, mapping) === "invoke");
  if (!hasInvocations || fields.start !== undefined || fields.end !== undefined)
    for (const part of ["start", "end"] as const)
      fields[part] ??= [timeField(part, rows, unusedIn(paths, fields)) ?? placeholder];
  const names = fields.f === undefined ? [] : wordsAt(rows, fields.f).slice(0, 20);
  const newFunctions = guessFunctions(names, fields).filter(([, word]) => !mapping.functions.has(word));
  const called = [
    ...names.map((word) => mapping.functions.get(word) ?? word),
    ...newFunctions.map(([f]) => f),
  ];
  const left = unusedIn(paths, fields);
  if (left.length === 1) fields.value ??= left;
  if (called.some(needsValue)) fields.value ??= [left.find(isValueField) ?? placeholder];

  const entries = new Map<string, readonly string[]>();
  const add = (name: string, word: string) => entries.set(name, [...(entries.get(name) ?? []), word]);
  if (mapping.rows !== undefined) add("rows", mapping.rows);
  for (const part of parts) if (fields[part] !== undefined) entries.set(part, fields[part]);
  if (mapping.unit !== undefined) add("unit", mapping.unit);
  if (mapping.dates !== undefined) add("dates", mapping.dates);
  for (const [word, type] of mapping.outcomes) add(type, word);
  for (const [word, f] of mapping.functions) add(f ?? "skip", word);
  for (const [word, type] of newOutcomes) add(type, word);
  for (const [f, word] of newFunctions) add(f, word);
  return [...entries].map(([name, words]) => `${name}=${words.join("|")}`).join(",");
}

/** Whether a word of a name such as `ts_sent` or `tsSent` matches. */
const hasWord = (path: string, pattern: RegExp): boolean =>
  path.split(/[^a-zA-Z\d]+|(?<=[a-z])(?=[A-Z])/).some((word) => pattern.test(word.toLowerCase()));

/** The word of the part is not enough, because `call_id` and `return_code` have such words too. */
function timeField(
  part: "start" | "end",
  rows: readonly Row[],
  paths: readonly string[],
): string | undefined {
  const isTime = (path: string) =>
    hasWord(path, commonNames.time) ||
    hasWord(path, /^[num]s$/) ||
    wordsAt(rows.slice(0, 1000), [path]).some((word) => /\d:\d\d/.test(word));
  return paths.find((path) => hasWord(path, commonNames[part]) && isTime(path));
}

const isValueField = (path: string): boolean =>
  hasWord(path, commonNames.value) && !hasWord(path, commonNames.result);

/** An unknown outcome never causes a false alarm. Porcupine writes the kind of a call as false. */
function guessOutcome(word: string, { outcome, start }: Mapping["fields"]): string {
  if (word === "false" && start === undefined && lastName(outcome![0]!) === "kind") return "invoke";
  return /^(?:2\d\d|done|end|response|completed?|)$/.test(word) ? "ok" : "info";
}

function guessFunctions(names: readonly string[], { key }: Mapping["fields"]): (readonly [string, string])[] {
  const words = names.filter((name) => name !== "");
  // The key-value model of Porcupine, which many tests have copied, numbers its operations.
  if (key !== undefined && words.every((word) => /^[012]$/.test(word)))
    return words.toSorted().map((word) => [["get", "put", "append"][Number(word)]!, word]);
  const guesses = words.map((word) => {
    const common = Object.keys(commonFunctions).find((f) => commonFunctions[f]!.test(word));
    return [functions.includes(word) ? word : (common ?? word), word] as const;
  });
  // A register calls its operations read and write, and has compare-and-set. Only a store can delete.
  const has = (name: string) => guesses.some(([f]) => f === name);
  const renamed = new Map<string, string>();
  if (has("delete")) renamed.set("read", "get").set("write", "put");
  else if (["read", "write", "cas"].some(has)) renamed.set("get", "read").set("put", "write");
  return guesses.map(([f, word]) => [renamed.get(f) ?? f, word] as const).filter(([f, word]) => f !== word);
}
