/**
 * Watches: a read may ask for one event when its result changes. A watch stores the transaction from which it starts. A client
 * that moves to another server takes its open watches along, with the last transaction that it has seen, and so misses no event.
 */
import type { Zxid } from "../zab/index.ts";
import { isAfter } from "../zab/zxid.ts";
import type { Answer, Read } from "./operations.ts";
import type { Znode } from "./tree.ts";

export type Watch = {
  readonly path: string;
  /** Whether it watches a znode's data, its creation, or the list of its children. */
  readonly on: "data" | "creation" | "children";
  readonly since: Zxid;
};

export type WatchEvent = {
  readonly path: string;
  readonly event: "created" | "changed" | "deleted" | "children changed";
};

/** The watch that a read sets. For a znode that does not exist, only `exists` sets one. */
export function watchOf({ f, path }: Read, answer: Answer, since: Zxid): Watch | null {
  if ("error" in answer || f === "ephemerals") return null;
  if (f === "exists") return { path, on: answer["exists"] ? "data" : "creation", since };
  return { path, on: f === "get" ? "data" : "children", since };
}

/** The event of a watch, given the current state of its znode; null if nothing has changed. */
export function eventOf({ path, on, since }: Watch, znode: Znode | undefined): WatchEvent | null {
  if (on === "creation") return znode ? { path, event: "created" } : null;
  if (!znode) return { path, event: "deleted" };
  if (on === "children") return isAfter(znode.pzxid, since) ? { path, event: "children changed" } : null;
  return isAfter(znode.mzxid, since) ? { path, event: "changed" } : null;
}

/**
 * The events of watches, given the current states of their znodes, and the watches that have not fired. If a client watches both
 * the data and the children of a deleted znode, it gets only one event.
 */
export function fired(watches: readonly Watch[], znodeOf: (watch: Watch) => Znode | undefined) {
  const told = watches.map((watch) => eventOf(watch, znodeOf(watch)));
  const isFirst = (event: WatchEvent, i: number) =>
    !told.slice(0, i).some((other) => other?.path === event.path && other.event === event.event);
  return {
    events: told.flatMap((event, i) => (event && isFirst(event, i) ? [event] : [])),
    left: watches.filter((_, i) => told[i] === null),
  };
}

/** Adds a watch. A client has at most one watch for each path and kind, the latest. */
export const withWatch = (watches: readonly Watch[], watch: Watch | null): readonly Watch[] =>
  watch === null
    ? watches
    : [...watches.filter(({ path, on }) => path !== watch.path || on !== watch.on), watch];
