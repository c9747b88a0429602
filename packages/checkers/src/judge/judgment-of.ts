import { canonicalText, Digest } from "@lightcone/simulation/parts";
import type { Finding, Judgment } from "./judgment.ts";

export function judgmentOf(findings: readonly Finding[]): Judgment {
  const failing = findings.filter(({ passes }) => !passes);
  return {
    format: "lightcone-judgment",
    passes: failing.length === 0,
    findings,
    signature: failing.length === 0 ? "" : signatureOf(failing),
    verdict: digestOf(findings.map(({ id, passes, code }) => [id, passes, code])),
    fingerprint: digestOf(
      findings.map(({ check, passes, says, reason, shows }) => ({ check, passes, says, reason, shows })),
    ),
  };
}

/** The result of replaying probes. For each one, it gets the reason of the failure, or null. */
export const judgmentOfProbes = (reasons: readonly (string | null)[]): Judgment =>
  judgmentOf(
    reasons.map((reason, place) => {
      const id = `probe ${place + 1}`;
      return { id, check: id, passes: reason === null, says: null, reason, code: reason, shows: null };
    }),
  );

/** The failing checks with their reasons, as one string. */
const signatureOf = (failing: readonly Finding[]): string =>
  JSON.stringify(failing.map(({ id, code }) => (code === null ? [id] : [id, code])));

function digestOf(value: unknown): string {
  const digest = new Digest();
  digest.addText(canonicalText(value));
  return digest.toString();
}
