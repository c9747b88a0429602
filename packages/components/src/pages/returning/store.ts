import { onDemand } from "../../session/loading/loader.ts";

/** The page's connection to the saved work. It reads again after every change, and a connection stays open. */
export const store = onDemand(async () =>
  (await import("../../session/saved-work/idb-store.ts")).idbStore(),
).load;
