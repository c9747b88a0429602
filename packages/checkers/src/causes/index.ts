/** Tells a failure: the few events that led to it, and the names of those who took part. */
export { causesOf } from "./causes.ts";
export { leadingName } from "./participant-name.ts";
