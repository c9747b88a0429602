/**
 * Your program repeats calls that would have been answered a moment later, and this adds too many calls. Half of
 * all calls take longer than 10 ms. After which time is a call so late that it is probably one of the very slow
 * ones?
 */
import type { Options } from "lightcone/protocols/profile-call";

const required = ["user"];
const program: Partial<Options> = {
  order: "parallel",
  deadlineMs: 190,
  timeoutMs: 100,
  tries: 2,
  hedgeMs: 15,
};
