/** An answer that has passed in the page may use these globals. Node's own would lead it out of its realm. */
import { structuredClone } from "./structured-clone.ts";
import { TextDecoder, TextEncoder } from "./text-coding.ts";

export const webGlobals = { self: globalThis, structuredClone, TextEncoder, TextDecoder };
