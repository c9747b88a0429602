/**
 * Mutation analysis of a suite of checks (DeMillo, Lipton & Sayward, "Hints on test data selection", IEEE Computer
 * 11(4), 1978): a suite is evidence for a correct protocol only if it catches incorrect ones.
 */
import { Mistake } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";

/** How a check caught a protocol. */
export type Catch = {
  /** The property that was violated. */
  readonly property: string;
  /**
   * The number of events or steps that the counterexample takes; null if there is no counterexample, as for a property
   * that never held.
   */
  readonly length: number | null;
  /** The seed of the counterexample, if the check used seeds. */
  readonly seed?: number;
};

/** The result of a check that stopped at a limit. */
export type Limited = { readonly limit: string };

/** Looks for a fault in a protocol. Null if it finds none. */
export type Check<Protocol> = (protocol: Protocol) => Catch | Limited | null;

/** What the checks found in one variant of a protocol. */
export type MutantReport = {
  readonly name: string;
  /** The catches in the order of the suite; empty if the mutant survived. */
  readonly catches: readonly Catch[];
  /** The limits that stopped checks early. */
  readonly limits: readonly string[];
};

/** The result of `checkMutants`. */
export type MutantsReport = {
  /** The result for the correct protocol. A suite that catches it proves nothing. */
  readonly base: MutantReport;
  readonly mutants: readonly MutantReport[];
  /** The names of the mutants that no check caught. */
  readonly survivors: readonly string[];
  /** Whether every check of the base finished without a catch, and every mutant was caught. */
  readonly passes: boolean;
};

/**
 * Runs each check of a suite on a protocol and on named mutants of it: copies with one rule broken. Throws a `Mistake`
 * if there is nothing to run, or if a mutant is the base itself.
 */
export function checkMutants<Protocol>(options: {
  readonly base: Protocol;
  readonly mutants: Readonly<Record<string, Protocol>>;
  readonly suite: readonly Check<Protocol>[];
}): MutantsReport {
  const rules = { base: "any", mutants: "object", suite: "list" } as const;
  checkedOptions("checkMutants", options, rules, ["base", "mutants", "suite"]);
  const { base, mutants, suite } = options;
  const named = Object.entries(mutants);
  if (suite.length === 0)
    throw new Mistake(
      "checkMutants({ suite }) has no check: give one, such as bySweep({ ... }, { count: 100 }).",
    );
  if (named.length === 0)
    throw new Mistake(
      'checkMutants({ mutants }) has no mutant: give one, { "forgets its vote": { ...raft, init: mine } }.',
    );
  const same = named.find(([, protocol]) => protocol === base);
  if (same) throw new Mistake(`The mutant "${same[0]}" is the base itself: break one of its rules.`);
  const reports = named.map(([name, protocol]) => reportOf(name, protocol, suite));
  const ofBase = reportOf("the base", base, suite);
  const survivors = reports.filter(({ catches }) => catches.length === 0).map(({ name }) => name);
  return {
    base: ofBase,
    mutants: reports,
    survivors,
    passes: ofBase.catches.length === 0 && ofBase.limits.length === 0 && survivors.length === 0,
  };
}

function reportOf<Protocol>(
  name: string,
  protocol: Protocol,
  suite: readonly Check<Protocol>[],
): MutantReport {
  const results = suite.map((check) => check(protocol));
  return {
    name,
    catches: results.filter((result) => result !== null).filter((result) => "property" in result),
    limits: results.flatMap((result) => (result !== null && "limit" in result ? [result.limit] : [])),
  };
}
