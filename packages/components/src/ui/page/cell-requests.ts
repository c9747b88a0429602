import { useSyncExternalStore } from "react";

/** Lets one part of a page ask something of a cell elsewhere. The latest request to a cell counts, until it ends. */
export function createCellRequests<Asked extends { readonly cell: string }>() {
  const byOwner = new Map<object, readonly Asked[]>();
  const listeners = new Set<() => void>();
  const notify = () => listeners.forEach((listener) => listener());
  const subscribe = (listener: () => void) => {
    listeners.add(listener);
    return () => void listeners.delete(listener);
  };
  const requestTo = (cell: string) =>
    [...byOwner.values()].flat().findLast((request) => request.cell === cell);
  return {
    /** Replaces the requests of an owner, and makes them the latest. */
    make(owner: object, requests: readonly Asked[]) {
      byOwner.delete(owner);
      byOwner.set(owner, requests);
      notify();
    },
    end(owner: object) {
      if (byOwner.delete(owner)) notify();
    },
    useRequestTo: (cell: string): Asked | undefined =>
      useSyncExternalStore(
        subscribe,
        () => requestTo(cell),
        () => undefined,
      ),
  };
}
