/**
 * Adaptive throttling: a client whose requests are often refused sends fewer of them, without being told to (Beyer,
 * Jones, Petoff & Murphy, editors, "Site Reliability Engineering", O'Reilly, 2016, ch. 21). With K = 2, a backend
 * refuses about as many requests as it accepts, however many the clients want to send.
 */
import { requireRanges, zeroOrMore } from "@lightcone/simulation/parts";

/** A client's recent requests, and how many were accepted. */
export type Counted = { readonly requests: number; readonly accepts: number };

/** The probability that the client itself refuses its next request. */
export function refusalProbability(counted: Counted, k: number): number {
  const { requests, accepts } = counted;
  requireRanges("refusalProbability", {
    requests: [requests, zeroOrMore],
    accepts: [accepts, zeroOrMore],
    k: [k, zeroOrMore],
  });
  return refusal(counted, k);
}

export const refusal = ({ requests, accepts }: Counted, k: number): number =>
  Math.max(0, (requests - k * accepts) / (requests + 1));
