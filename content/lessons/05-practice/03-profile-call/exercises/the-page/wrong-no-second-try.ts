/**
 * Too many pages fail, because a required service was too slow or failed. What can the front still do if the first
 * replica fails and the deadline has not passed?
 */
import type { Options } from "lightcone/protocols/profile-call";

const required = ["user"];
const program: Partial<Options> = {
  order: "parallel",
  deadlineMs: 190,
  timeoutMs: 190,
  tries: 1,
  hedgeMs: null,
};
