/**
 * If one call is slow, the whole page waits for it. What can end the waiting, and what can the page show instead
 * of the missing part?
 */
import type { Options } from "lightcone/protocols/profile-call";

const required = ["user", "preferences", "history"];
const program: Partial<Options> = {
  order: "parallel",
  deadlineMs: null,
  timeoutMs: 10_000,
  tries: 1,
  hedgeMs: null,
};
