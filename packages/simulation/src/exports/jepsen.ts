import { isRecord } from "../values/is-record.ts";
import { Mistake } from "../values/mistake.ts";
import type { Value } from "../trace/execution.ts";
import type { HistoryEvent } from "../trace/history.ts";
import { checkedOptions } from "../values/options.ts";
import { checkHistory } from "./history.ts";

/** The options of `toJepsenEdn`. */
export type JepsenOptions = {
  /**
   * Exports only the operations with this `key`, without the key. The models of Knossos know no keys, and EDN cannot
   * express the `MapEntry` by which Jepsen recognizes a pair of a key and a value.
   */
  readonly key?: Value;
  /**
   * The checker whose names the steps of transactions get: `:r` and `:w` for Elle, `:read` and `:write` for Knossos.
   * Default: the steps keep their names.
   */
  readonly checker?: "elle" | "knossos";
};

/**
 * Converts a history to the format that Jepsen, Knossos and Elle read: EDN with one map per line and times in
 * nanoseconds. A process in Jepsen performs one operation at a time, and never acts again after one that ended as
 * `:info`. So a client becomes one process, plus a new one after each `:info` and for each additional open operation.
 *
 * The operation `{ f: "write", key: "x", value: 1 }` becomes `:f :write, :value ["x" 1]`. Without a key, the value is
 * 1. With several arguments, it is a map of them, but `[from to]` for `cas`. For a read or a transaction, the value of
 * the completion is the result. If the value does not contain the result, `:result` does. A `cas` that returned false
 * and a `dequeue` that found nothing end as `:fail`.
 *
 * The other checkers ignore a failed comparison and an empty dequeue, and Knossos takes a read of nil as unknown. They may
 * therefore accept a history that Lightcone rejects. Elle demands that all keys have one type. To check several keys with
 * Jepsen, export each one with the option `key`, or restore the pairs after loading the file:
 * `(mapv #(update % :value (fn [[k v]] (jepsen.independent/tuple k v))) history)`.
 *
 * Throws a `Mistake` if the history is invalid (`checkHistory`), or if no operation has the given `key`.
 */
export function toJepsenEdn(history: readonly HistoryEvent[], options: JepsenOptions = {}): string {
  checkedOptions("toJepsenEdn", options, { key: "any", checker: ["elle", "knossos"] });
  checkHistory(history);
  const events = options.key === undefined ? history : ofKey(history, options.key);
  const processes = processesOf(events);
  return events
    .map((event, index) => {
      const { type, f, value, result, error } = toJepsenTerms(event, options);
      const fields = [
        `:index ${index}`,
        `:type :${type}`,
        `:process ${processes[index]}`,
        `:f ${keyword(f)}`,
        `:value ${value}`,
        ...(result === null ? [] : [`:result ${edn(result)}`]),
        ...(error === undefined ? [] : [`:error :${error}`]),
        `:time ${BigInt(event.at) * 1000n}`,
      ];
      return `{${fields.join(", ")}}\n`;
    })
    .join("");
}

function ofKey(history: readonly HistoryEvent[], key: Value): readonly HistoryEvent[] {
  const wanted = JSON.stringify(key);
  const events = history.flatMap((event) => {
    if (!isRecord(event.operation)) return [];
    const { key: own, ...operation } = event.operation;
    return JSON.stringify(own) === wanted ? [{ ...event, operation }] : [];
  });
  if (events.length === 0)
    throw new Mistake(`No operation has the key ${wanted}: give a key of the history.`);
  return events;
}

/** The process of each event. */
function processesOf(history: readonly HistoryEvent[]): number[] {
  const idle = new Map<string, number[]>(); //  the free processes of each client
  const busy = new Map<string, number>(); //    the process of each open operation
  let next = 0;
  return history.map(({ kind, client, id }) => {
    const operation = JSON.stringify([client, id]);
    const own = idle.get(client) ?? [];
    idle.set(client, own);
    if (kind === "invoke") busy.set(operation, own.pop() ?? next++);
    else if (kind !== "info") own.push(busy.get(operation)!);
    return busy.get(operation)!;
  });
}

/** An event in Jepsen's terms. `value` is EDN already, and `result` is null if the value contains it. */
type Terms = {
  readonly type: HistoryEvent["kind"];
  readonly f: string;
  readonly value: string;
  readonly result: Value;
  readonly error?: string;
};

function toJepsenTerms(event: HistoryEvent, { checker }: JepsenOptions): Terms {
  const operation = typeof event.operation === "string" ? { f: event.operation } : event.operation;
  if (!isRecord(operation) || typeof operation["f"] !== "string")
    return { type: event.kind, f: "operation", value: edn(operation), result: event.result };
  const { f, key, ...fields } = operation as { readonly f: string; readonly [field: string]: Value };
  const terms = withoutKey(event, f, fields, checker);
  return { ...terms, f, value: key === undefined ? terms.value : `[${edn(key)} ${terms.value}]` };
}

/** Knossos demands that a failure repeats the value of its invocation, so only `ok` puts a result into the value. */
function withoutKey(
  { kind: type, result }: HistoryEvent,
  f: string,
  fields: { readonly [field: string]: Value },
  checker: JepsenOptions["checker"],
): Omit<Terms, "f"> {
  const { from, to, value } = fields;
  const isOk = type === "ok";
  if (f === "cas" && from !== undefined && to !== undefined) {
    const pair = edn([from, to]);
    if (isOk && typeof result === "boolean")
      return { type: result ? type : "fail", value: pair, result: null };
    // The error distinguishes an operation that never ran from a comparison that failed.
    return { type, value: pair, result, ...(type === "fail" && { error: "not-performed" }) };
  }
  if (f === "txn" && Array.isArray(value)) {
    const isDone = isOk && Array.isArray(result);
    return { type, value: steps(isDone ? result : value, checker), result: isDone ? null : result };
  }
  if (f === "dequeue" && isOk && result === null)
    return { type: "fail", value: "nil", result, error: "empty" };
  const given = Object.values(fields);
  if (given.length > 0) return { type, value: edn(given.length === 1 ? given[0]! : fields), result };
  return isOk ? { type, value: edn(result), result: null } : { type, value: "nil", result };
}

const stepNames = {
  elle: new Map([
    ["read", "r"],
    ["write", "w"],
  ]),
  knossos: new Map([
    ["r", "read"],
    ["w", "write"],
  ]),
};

/** The steps of a transaction, whose names are keywords. */
function steps(list: readonly Value[], checker: JepsenOptions["checker"]): string {
  const written = list.map((step) => {
    if (!Array.isArray(step) || typeof step[0] !== "string") return edn(step);
    const name = (checker && stepNames[checker].get(step[0])) ?? step[0];
    return `[${[keyword(name), ...step.slice(1).map(edn)].join(" ")}]`;
  });
  return `[${written.join(" ")}]`;
}

/** A word as a keyword, or as a string if EDN does not allow the keyword. */
const keyword = (word: string): string =>
  /^[A-Za-z][\w*+!?<>=-]*$/.test(word) ? `:${word}` : ednString(word);

/** Keys of objects are strings, but Jepsen numbers the accounts of a bank. */
const mapKey = (key: string): string => (/^(?:0|-?[1-9]\d{0,14})$/.test(key) ? key : keyword(key));

function edn(value: Value): string {
  if (value === null) return "nil";
  if (typeof value === "string") return ednString(value);
  if (typeof value !== "object") return String(value);
  if (!isRecord(value)) return `[${(value as readonly Value[]).map(edn).join(" ")}]`;
  return `{${Object.entries(value)
    .map(([key, part]) => `${mapKey(key)} ${edn(part)}`)
    .join(", ")}}`;
}

const escapes: Readonly<Record<string, string>> = { "\n": "\\n", "\r": "\\r", "\t": "\\t" };

/** A string in EDN, which has no other escapes than these. */
const ednString = (text: string): string =>
  `"${text.replace(/["\\]/g, "\\$&").replace(/[\n\r\t]/g, (character) => escapes[character]!)}"`;
