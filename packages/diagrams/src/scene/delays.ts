/** Finds the messages that a fault has delayed or a cut has held back, whether that comes from a script, from the reader or from the opponent. */
import { once } from "@lightcone/base";
import type { Execution, ExecutionEnvelope } from "@lightcone/simulation";
import { heldUntil } from "@lightcone/simulation/parts";
import type { Staging } from "./staging.ts";

export const isDelayed = (execution: Execution, envelope: number): boolean =>
  delayedIn(execution).has(envelope);

/** The end of a text about a message: " (delayed)", or nothing. */
export const delayRemark = ({ execution, t }: Staging, envelope: number): string =>
  isDelayed(execution, envelope) ? ` (${t("delayed")})` : "";

/** The time that a message takes, in microseconds; 0 if it is lost. */
export const delayOf = ({ sentAt, arrivesAt }: ExecutionEnvelope): number => (arrivesAt ?? sentAt) - sentAt;

const delayedIn = once((execution: Execution): ReadonlySet<number> => {
  const { envelopes, faults = [] } = execution;
  const struck = new Set(faults.flatMap(({ envelope }) => envelope ?? []));
  // A script also uses `delay` to hurry a message, so it has to be slower than one that no fault has struck.
  const usual = envelopes
    .filter(({ from, to, arrivesAt }, envelope) => from !== to && arrivesAt !== null && !struck.has(envelope))
    .map(delayOf);
  const quickest = usual.reduce((least, delay) => Math.min(least, delay), usual[0] ?? 0);
  const isSlowed = (envelope: number) => {
    const own = envelopes[envelope]!;
    const hasOtherFault = own.fate === "corrupted" || envelopes[envelope + 1]?.isCopy === true;
    return !hasOtherFault && delayOf(own) > quickest;
  };
  const held = [...envelopes.keys()].filter(
    (envelope) => heldUntil(execution, envelopes[envelope]!) !== null,
  );
  return new Set([...[...struck].filter(isSlowed), ...held]);
});
