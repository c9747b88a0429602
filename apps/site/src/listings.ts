import { highlight } from "@lightcone/lessons/compile";
import { memory } from "./memory.ts";

/** Next may load this module once for each kind of page, so they share the listings through a global. */
const shared = globalThis as { lightconeListings?: ReturnType<typeof memory<Promise<string>>> };

/** The code of a cell or an exercise as HTML. Highlighting is slow, so a lesson and its embeds do it only once. */
export const listing = (slug: string, id: string, source: string): Promise<string> =>
  (shared.lightconeListings ??= memory())(`${slug} ${id}`, source, () => highlight(source));
