import type { VersionsView } from "@lightcone/simulation";
import { find, type Store } from "./store.ts";

/** How a store looks in pictures: the current value of each key, with its revision. */
export const storeView = (store: Store): VersionsView => ({
  versions: [...new Set(store.changes.map(({ key }) => key))]
    .flatMap((key) => find(store, key) ?? [])
    .map(({ key, value, modRevision }) => ({
      key,
      value: typeof value === "object" ? JSON.stringify(value) : value,
      version: `rev ${modRevision}`,
    })),
});
