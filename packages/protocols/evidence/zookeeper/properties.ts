/** The names of the properties of the clients' history, which `client-history.ts` checks. */

export const linearizableWrites = "writes are linearizable";
export const clientOrder =
  "what a client asks for is done in its order, and it never sees an older state than before";
export const watchesFirst = "a client hears of a change by its watch before it sees what comes after it";
