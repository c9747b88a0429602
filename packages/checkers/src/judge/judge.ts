import { merge, Mistake, simulate, summaryFromJson, summaryToJson, sweep } from "@lightcone/simulation";
import { canonicalText, Digest } from "@lightcone/simulation/parts";
import { shrink } from "../shrink/shrink.ts";
import { Failure, type FailureDetails, type Outcome, wordsOf } from "./finding.ts";
import type { Finding, Judgment } from "./judgment.ts";
import { overSeedsWith } from "./over-seeds.ts";

/**
 * The checks of a test. The key of a check is either a sentence that should be true of the answer, or an id, in which
 * case the check has the sentence. A check without an id is identified by its position among those without one, so its
 * sentence can be reworded.
 */
export type Checks = Readonly<Record<string, (() => Outcome) | Check>>;

export type Check = { readonly sentence: string; readonly check: () => Outcome };

/**
 * The library functions that judging calls. A host can pass its own versions, which count events and divide the work.
 */
export type Verbs = {
  readonly simulate: typeof simulate;
  readonly sweep: typeof sweep;
  readonly shrink: typeof shrink;
};

/** Creates the functions for writing tests from the library functions of a host. */
export const judging = (verbs: Verbs) => ({
  /**
   * Runs all checks in order. An answer passes if every check does. A check that throws fails with the thrown error,
   * because the error may come from the answer's own code.
   *
   * @example
   * const majorityOf = (nodes: number) => Math.ceil(nodes / 2); // the answer to judge
   * judge({
   *   "3 nodes need 2": () => majorityOf(3) === 2 || "Two of three nodes are a majority.",
   *   "4 nodes need 3": () => majorityOf(4) === 3 || "Two halves do not overlap.",
   * });
   */
  judge(checks: Checks): Judgment {
    let unnamed = 0;
    const findings = Object.entries(checks).map(([name, given]): Finding => {
      const [id, check, ask] =
        typeof given === "function"
          ? [`check ${(unnamed += 1)}`, name, given]
          : [name, given.sentence, given.check];
      return { id, check, ...asked(ask, verbs.shrink) };
    });
    if (findings.length === 0)
      throw new Mistake('judge was given no checks: give { "a sentence that should be true": () => ... }.');
    const failing = findings.filter(({ passes }) => !passes);
    return {
      format: "lightcone-judgment",
      passes: failing.length === 0,
      findings,
      signature: failing.length === 0 ? "" : signatureOf(failing),
      verdict: digestOf(findings.map(({ id, passes, code }) => [id, passes, code])),
      fingerprint: digestOf(findings.map(({ id: _, code: __, ...shown }) => shown)),
    };
  },

  /**
   * Runs a range of seeds. It fails with the first seed whose run is wrong, or if a `sometimes` was never reached.
   *
   * @example
   * const options = { nodes: 2, model: systemModel({ timing: asynchronous() }), until: { timeMs: 500 } };
   * judge({
   *   "no message is lost": () =>
   *     overSeeds(ping(), options, { count: 20, wrong: ({ metrics }) => (metrics.lost > 0 ? "one is lost" : null) }),
   * });
   */
  overSeeds: overSeedsWith(verbs),
});

/**
 * Reports that a check fails, why, and what shows it.
 *
 * @example
 * const timeoutMs = 30;
 * judge({
 *   "the timeout covers a round trip": () =>
 *     timeoutMs >= 40 || fails("The answer may take 40 ms.", { reason: "too short" }),
 * });
 */
export const fails = (says: string, details: FailureDetails = {}): Failure => new Failure(says, details);

/** The plain library functions, and those that a host needs to divide a sweep. */
export const verbs = { simulate, sweep, shrink, merge, summaryToJson, summaryFromJson };

export const { judge, overSeeds } = judging(verbs);

function asked(ask: () => Outcome, shrinkRun: Verbs["shrink"]) {
  try {
    return wordsOf(ask(), shrinkRun);
  } catch (thrown) {
    const isMistake = thrown instanceof Mistake;
    const says = isMistake ? thrown.message : `It throws ${String(thrown)}.`;
    const reason = isMistake ? "mistake" : "throws";
    return { passes: false, says, reason, code: reason, shows: null };
  }
}

/** The failing checks with their reasons, as one string. */
const signatureOf = (failing: readonly Finding[]): string =>
  JSON.stringify(failing.map(({ id, code }) => (code === null ? [id] : [id, code])));

function digestOf(value: unknown): string {
  const digest = new Digest();
  digest.addText(canonicalText(value));
  return digest.toString();
}
