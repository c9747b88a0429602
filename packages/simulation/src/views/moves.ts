/** The named moves of a scene. They are plain data, so that the page can turn them into faults at any moment. */
import type { Value } from "../trace/execution.ts";
import { isRecord } from "../values/is-record.ts";
import { Mistake } from "../values/mistake.ts";
import {
  anything,
  check,
  listOf,
  oneOf,
  orAbsent,
  record,
  refuse,
  type Shape,
  text,
} from "../values/shape.ts";
import { type Form, formOf, storedMove } from "./stored-move.ts";

/**
 * One action of a reader. A node is given by its name, by the first word of its role, such as "leader", or as "crashed".
 * `isolate` cuts a node off from the other nodes, but not from clients. `lose` and `delay` strike the next message of a
 * type, or of any type for "*"; `between` limits them to the messages between two nodes, in either direction. A function
 * gives the operation for the nth use of the move.
 */
export type Move =
  | { readonly client: string; readonly at: string; readonly operation: Value | ((n: number) => Value) }
  | { readonly crash: string }
  | { readonly restart: string }
  | { readonly pause: string; readonly forMs: number }
  | { readonly isolate: string }
  | { readonly cut: readonly [string, string] }
  | { readonly repair: "all" }
  | { readonly lose: string; readonly between?: readonly [string, string] }
  | { readonly delay: string; readonly forMs: number; readonly between?: readonly [string, string] };

/** An action in an execution. `targets` are nodes, or the type of a message. */
export type StoredAction = {
  readonly kind: "request" | "crash" | "restart" | "pause" | "isolate" | "cut" | "repair" | "lose" | "delay";
  readonly targets: readonly string[];
  readonly client?: string;
  /** The operations of the first uses of a request. Later uses begin again. */
  readonly operations?: readonly Value[];
  readonly forMs?: number;
  readonly between?: readonly [string, string];
};

export type StoredMove = { readonly name: string; readonly actions: readonly StoredAction[] };

const forMs = check<number>((value) => Number.isFinite(value) && (value as number) > 0, "a time above 0");
const pair = check<readonly [string, string]>(
  (value) => Array.isArray(value) && value.length === 2 && value.every((node) => typeof node === "string"),
  'two nodes, such as ["A", "B"]',
);

/** The link to which losses and delays are limited. */
export const checkBetween = orAbsent<readonly [string, string]>((value, where) => {
  const ends = pair(value, where);
  return ends[0] === ends[1] ? refuse(value, where, 'two different nodes, such as ["A", "B"]') : ends;
});

/** The forms of a move, by the field that identifies each. */
const forms: Readonly<Record<Form, Shape<unknown>>> = {
  client: record({ client: text, at: text, operation: anything() }),
  crash: record({ crash: text }),
  restart: record({ restart: text }),
  pause: record({ pause: text, forMs }),
  isolate: record({ isolate: text }),
  cut: record({ cut: pair }),
  repair: record({ repair: oneOf("all") }),
  lose: record({ lose: text, between: checkBetween }),
  delay: record({ delay: text, forMs, between: checkBetween }),
};

const checkAction: Shape<Move> = (value, where) => {
  const form = isRecord(value) ? formOf(value) : undefined;
  if (form !== undefined) return forms[form](value, where) as Move;
  return refuse(
    value,
    where,
    `an object with one of ${Object.keys(forms).join(", ")}, such as { crash: "A" }`,
  );
};

export const checkMove: Shape<Move | readonly Move[]> = (value, where) =>
  Array.isArray(value) && value.length > 0 ? listOf(checkAction)(value, where) : checkAction(value, where);

export const readStoredMove = record<StoredMove>({
  name: text,
  actions: listOf(
    record<StoredAction>({
      kind: oneOf("request", "crash", "restart", "pause", "isolate", "cut", "repair", "lose", "delay"),
      targets: listOf(text),
      client: orAbsent(text),
      operations: orAbsent(listOf(anything<Value>())),
      forMs: orAbsent(forMs),
      between: checkBetween,
    }),
  ),
});

const MOST_MOVES = 8;

export function storedMoves(moves: Readonly<Record<string, Move | readonly Move[]>>): StoredMove[] {
  const named = Object.entries(moves);
  if (named.length > MOST_MOVES)
    throw new Mistake(`A scene has room for ${MOST_MOVES} moves, but this one has ${named.length}.`);
  return named.map(([name, move]) => storedMove(name, move));
}
