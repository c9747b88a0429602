import { readCommand } from "../src/arguments.ts";

/** What the arguments ask for, or the text and the status of their refusal. */
export function requestOf(args: readonly string[]): unknown {
  const read = readCommand(args);
  return "text" in read ? read : read.request;
}
