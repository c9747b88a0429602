import { Mistake } from "@lightcone/simulation";
import { Failure } from "../finding.ts";

/** Reads the verdict on one generated case. Null means that it passes. */
export function failureOf(outcome: unknown, caller: string): Failure | null {
  if (outcome === true) return null;
  if (outcome instanceof Failure) return outcome;
  if (typeof outcome === "string") return new Failure(outcome);
  throw new Mistake(
    `The check of ${caller} returned ${String(outcome)}: return true, a sentence that says what is wrong, or fails(sentence).`,
  );
}
