import { resolve } from "node:path";

/** The workspace's root. */
export const root = resolve(import.meta.dirname, "../../../..");
