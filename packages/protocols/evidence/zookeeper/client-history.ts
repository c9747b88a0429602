/** Checks ZooKeeper's guarantees to clients by their history, because the servers' states do not show them. */
import type { HistoryEvent } from "@lightcone/simulation";
import type { Zxid } from "../../src/zab/index.ts";
import { isAfter } from "../../src/zab/zxid.ts";
import { type History, isEvent, asked } from "../../src/zookeeper/client-history.ts";
import { isRead, type Operation } from "../../src/zookeeper/operations.ts";

const zxidOf = ({ result }: HistoryEvent): Zxid => (result as unknown as { readonly zxid: Zxid }).zxid;

const eachClient = (history: History, holds: (own: History) => boolean): boolean =>
  [...new Set(history.map(({ client }) => client))].every((client) =>
    holds(history.filter((event) => event.client === client)),
  );

/** The answers and events that a client got, in order. An event counts at the moment at which it begins. */
const toldTo = (own: History): History =>
  own.flatMap((event) => {
    if (!isEvent(event)) return event.kind === "ok" ? [event] : [];
    return event.kind === "invoke" ? own.filter(({ id, kind }) => id === event.id && kind === "ok") : [];
  });

/** Whether each client's answers have the order of its requests, and never come from an older state than before. */
export const neverGoesBack = (history: History): boolean =>
  eachClient(history, (own) => {
    const told = toldTo(own);
    const answers = told.filter((event) => !isEvent(event)).map(({ id }) => id);
    const asked = own.filter(({ kind, id }) => kind === "invoke" && answers.includes(id)).map(({ id }) => id);
    return (
      answers.join() === asked.join() &&
      told.every((event, i) => i === 0 || !isAfter(zxidOf(told[i - 1]!), zxidOf(event)))
    );
  });

/** Whether each client gets the event of a change before any answer from a later state. */
export const watchesCameFirst = (history: History): boolean =>
  eachClient(history, (own) => {
    const told = toldTo(own);
    return told.every(
      (event, i) =>
        !isEvent(event) ||
        told.slice(0, i).every((before) => isEvent(before) || isAfter(zxidOf(event), zxidOf(before))),
    );
  });

export const writesOf = (history: History): History =>
  asked(history).filter(({ operation }) => !isRead(operation as Operation));
