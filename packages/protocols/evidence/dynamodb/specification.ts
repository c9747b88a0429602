/** The specification: DynamoDB as a single table. A linearizability checker compares the clients' histories with it. */
import type { Value } from "@lightcone/simulation";
import type { Operation } from "../../src/dynamodb/state.ts";
import type { Key, Write } from "../../src/dynamodb/table.ts";

type Values = Readonly<Record<Key, Value>>;
type Outcome = { readonly state: Values; readonly result: Value };

const valueOf = (values: Values, key: Key): Value => values[key] ?? null;
const meets = (values: Values, write: Write): boolean =>
  write.if === undefined || JSON.stringify(valueOf(values, write.key)) === JSON.stringify(write.if);

export const specification = {
  initial: {} as Values,

  /** The table after an operation, and its result. Null for a transaction with an unmet condition, which cannot succeed. */
  step(values: Values, operation: Operation): Outcome | null {
    switch (operation.f) {
      case "get":
        return { state: values, result: valueOf(values, operation.key) };
      case "put":
        return meets(values, operation)
          ? { state: { ...values, [operation.key]: operation.value }, result: true }
          : { state: values, result: false };
      case "transact write": {
        if (!operation.writes.every((write) => meets(values, write))) return null;
        const written = operation.writes.map(({ key, value }) => [key, value]);
        return { state: { ...values, ...Object.fromEntries(written) }, result: true };
      }
      case "transact get":
        return {
          state: values,
          result: Object.fromEntries(operation.keys.map((key) => [key, valueOf(values, key)])),
        };
      default:
        return { state: values, result: null };
    }
  },
};

type Event = { readonly operation: Value; readonly result: Value };

/** The part of a history that concerns one key. Transactions become ordinary writes and reads. */
export const ofKey = <Seen>(history: readonly Seen[], key: Key): readonly Seen[] =>
  (history as unknown as readonly Event[]).flatMap((event) => {
    const asked = event.operation as unknown as Operation;
    const change = (operation: Operation, result: Value) => [
      { ...event, operation, result } as unknown as Seen,
    ];
    if (asked.f === "transact write") {
      const write = asked.writes.find((one) => one.key === key);
      return write ? change({ f: "put", ...write }, event.result) : [];
    }
    if (asked.f === "transact get" && asked.keys.includes(key)) {
      const found = event.result as Values | null;
      return change(
        { f: "get", key },
        typeof found === "object" && found ? valueOf(found, key) : event.result,
      );
    }
    return (asked.f === "get" || asked.f === "put") && asked.key === key ? [event as unknown as Seen] : [];
  });
