/** Counts the errors that a node survives, so that verdicts can quote them. */
import { placeInStack } from "./compile/place-in-stack.ts";
import { type Process, wordsOf } from "./process.ts";
import type { Service } from "./types.ts";
import { Response } from "./web/messages.ts";

/** The words for a value that a handler has thrown. Tables and some frameworks send a thrown `Response`, but servers in Node do not. */
export const explained = (error: unknown): string =>
  error instanceof Response
    ? `a Response with the status ${error.status}, which must be returned instead`
    : wordsOf(error);

/** Errors that differ only in numbers and ids are one kind. */
export function countError(process: Process, verb: "threw" | "logged", error: unknown): void {
  const words = verb === "threw" ? explained(error) : wordsOf(error);
  const place = placeOf(process, error);
  const told = (text: string) => `${process.name} ${verb} “${text}”${place}`;
  process.run.count("errors", told(words.replace(/[\w-]*\d[\w-]*/g, "…")), told(words));
}

/** Adds the user's line to an error of a loaded module. */
export const addPlace = (service: Service, error: unknown): void =>
  (service as { [placeInStack]?: (error: unknown) => void })[placeInStack]?.(error);

function placeOf({ service, site }: Process, cause: unknown): string {
  // The service may still use its error, so a wrapper gets the line.
  const wrapper = Object.assign(new Error("", { cause }), { site: "" });
  addPlace(service, wrapper);
  if (wrapper.site !== "") return ` at ${wrapper.site}`;
  return site === null ? "" : ` after ${site}`;
}
