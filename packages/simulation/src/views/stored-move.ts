/** Turns a move into plain data. The opponent's bundle has its own copy of this file, so it imports only types. */
import type { Value } from "../trace/execution.ts";
import type { Move, StoredAction, StoredMove } from "./moves.ts";

const fields = ["client", "crash", "restart", "pause", "isolate", "cut", "repair", "lose", "delay"] as const;

/** The field that identifies the form of a move. */
export type Form = (typeof fields)[number];

export const formOf = (move: object): Form | undefined => fields.find((field) => field in move);

const MOST_OPERATIONS = 12;

export const storedMove = (name: string, move: Move | readonly Move[]): StoredMove => ({
  name,
  actions: [move].flat().map(stored),
});

function stored(move: Move): StoredAction {
  if ("client" in move) {
    const { client, at, operation } = move;
    const operations =
      typeof operation === "function"
        ? Array.from({ length: MOST_OPERATIONS }, (_, use) => operation(use + 1))
        : [operation];
    return {
      kind: "request",
      targets: [at],
      client,
      operations: JSON.parse(JSON.stringify(operations)) as Value[],
    };
  }
  const kind = formOf(move) as StoredAction["kind"];
  const targets = [(move as Readonly<Record<string, string | readonly string[]>>)[kind]!].flat();
  return {
    kind,
    targets,
    ...("forMs" in move && { forMs: move.forMs }),
    ...("between" in move && move.between && { between: move.between }),
  };
}
