import { once } from "../../session/once.ts";

/** The page's connection to the saved work. It reads again after every change, and a connection stays open. */
export const store = once(async () => (await import("../../session/saved-work/idb-store.ts")).idbStore());
