import type { HistoryEvent } from "@lightcone/simulation";
import { kindOfOperation } from "@lightcone/simulation/parts";

/** Unless they return a value, these operations succeed in the same way in every state. */
const updates = ["write", "put", "append", "add", "enqueue", "push"];

export const withoutObservations = "No operation read a value, so any service would pass: add reads.";

/** Whether a client learned something about the state. A history without such an event is always linearizable. */
export const isObservation = ({ kind, operation, result }: HistoryEvent): boolean =>
  kind === "ok" && ((result ?? null) !== null || !updates.includes(kindOfOperation(operation)));
