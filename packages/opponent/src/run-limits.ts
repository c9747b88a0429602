/** The largest run that a game can judge, and the words for a larger one. */
import { gameMessages, translator } from "@lightcone/base";
import { isCut } from "@lightcone/simulation/parts";
import type { Execution } from "@lightcone/simulation";

/** `characters` counts the distinct states and messages. */
export const RUN_LIMITS = { events: 100_000, characters: 2_000_000 };

export type RunLimit = keyof typeof RUN_LIMITS;

export function findReachedLimit(execution: Execution): RunLimit | undefined {
  if (!isCut(execution)) return undefined;
  return execution.events.length < RUN_LIMITS.events ? "characters" : "events";
}

export function describeLimit(
  limit: RunLimit,
  t = translator(gameMessages),
): { says: string; advice: string } {
  const count = { grouped: RUN_LIMITS[limit] };
  if (limit === "events") return { says: t("tooManyEvents", { count }), advice: t("lookForLoop") };
  return { says: t("tooMuchData", { count }), advice: t("lookForData") };
}
