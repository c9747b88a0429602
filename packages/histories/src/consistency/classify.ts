import { type HistoryEvent, type Meter, Mistake } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { type Operation, operationsOf } from "../history/operation.ts";
import { Allowance, type Limit } from "../linearizability/allowance.ts";
import { checkOperations } from "../linearizability/check-linearizability.ts";
import { modelNames, modelOf, models } from "../specifications/models.ts";
import { type AnySpecification, checkSpecification } from "../specifications/specification.ts";
import { type Accesses, accessesOf, sourcesOf } from "./accesses.ts";
import { checkCausal } from "./causal.ts";
import { checkConvergence } from "./convergence.ts";
import { type Finding, holds, unknown } from "./finding.ts";
import { checkRegister } from "./registers.ts";
import { checkSequential } from "./sequential.ts";
import { checkSessions, type SessionGuarantee, sessionGuarantees } from "./sessions.ts";

/**
 * The models that `classify` checks, the strongest first: linearizability, sequential consistency (Lamport 1979), causal
 * memory (Ahamad et al. 1995), the four session guarantees (Terry et al. 1994), regular and safe registers (Lamport 1986;
 * Shao et al. 2003 for several writers), and eventual convergence, as far as a finite history can show it. Each client
 * must do one operation after another.
 */
export type ConsistencyModel =
  | "linearizable"
  | "sequential"
  | "causal"
  | SessionGuarantee
  | "regular register"
  | "safe register"
  | "eventual convergence";

/** Whether a history satisfies one model. */
export type Classification = { readonly model: ConsistencyModel; readonly finding: Finding };

/** The options of `classify`. */
export type ClassifyOptions = {
  /** The object that the operations are on. Default: the first ready-made specification that has all of them. */
  readonly specification?: AnySpecification;
  /** Limits for the two searches, for linearizability and for sequential consistency. */
  readonly limit?: Limit;
};

/** Causal consistency and the session guarantees are checked only up to this number of reads and writes. */
const mostAccesses = 2_000;

/**
 * Checks which consistency models a history satisfies, the strongest first, and explains the violations of the others.
 * Models that follow from a stronger one are not checked again: linearizable implies sequential and regular, sequential
 * implies causal, causal implies the four session guarantees, regular implies safe (Viotti & Vukolić 2016, "Consistency
 * in non-transactional distributed storage systems").
 *
 * Causal consistency and the session guarantees can be decided only if every value is written to a register at most
 * once and none equals the initial value. Otherwise they are unknown. All models except the first two are about reads
 * and writes. The searches report each configuration that they keep to the host's `meter`.
 *
 * @example
 * const outdated = historyOf([
 *   { client: "Ann", operation: { f: "write", value: 1 }, from: 0, to: 10 },
 *   { client: "Ann", operation: { f: "write", value: 2 }, from: 12, to: 20 },
 *   { client: "Bob", operation: { f: "read" }, result: 1, from: 25, to: 30 },
 * ]);
 * classify(outdated).map(({ model, finding }) => `${model}: ${finding.kind}`);
 */
export function classify(
  history: readonly HistoryEvent[],
  options: ClassifyOptions = {},
  meter: Meter | null = null,
): readonly Classification[] {
  const { specification = guessed(history), limit = {} } = checkedOptions("classify", options, {
    specification: "object",
    limit: { configurations: "any", megabytes: "any" },
  });
  checkSpecification(specification);
  const operations = operationsOf(history);
  const linearizable = linearizability(specification, operations, limit, meter);
  const accesses = accessesOf(specification, operations);
  const onAccesses = (check: (accesses: Accesses) => Finding) =>
    typeof accesses === "string" ? unknown(accesses) : check(accesses);
  const onSources = (
    check: (accesses: Accesses, sources: Exclude<ReturnType<typeof sourcesOf>, string>) => Finding,
  ) =>
    onAccesses((accesses) => {
      const sources = sourcesOf(accesses, specification);
      if (typeof sources === "string") return unknown(sources);
      if (accesses.all.length > mostAccesses)
        return unknown(`there are more than ${mostAccesses} reads and writes`);
      return check(accesses, sources);
    });

  const causal = onSources((accesses, sources) => checkCausal(accesses, sources, specification));
  const sequential = implied(linearizable, () =>
    causal.kind === "fails"
      ? causal
      : checkSequential(specification, operations, new Allowance(limit, meter)),
  );
  const causalOrImplied = implied(sequential, () => causal);
  const regular = implied(linearizable, () =>
    onAccesses((found) => checkRegister("regular", found, specification)),
  );
  return [
    { model: "linearizable", finding: linearizable },
    { model: "sequential", finding: sequential },
    { model: "causal", finding: causalOrImplied },
    ...sessionGuarantees.map((guarantee) => ({
      model: guarantee,
      finding: implied(causalOrImplied, () =>
        onSources((accesses, sources) => checkSessions(guarantee, accesses, sources, specification)),
      ),
    })),
    { model: "regular register", finding: regular },
    {
      model: "safe register",
      finding: implied(regular, () => onAccesses((found) => checkRegister("safe", found, specification))),
    },
    { model: "eventual convergence", finding: onAccesses((found) => checkConvergence(found, specification)) },
  ];
}

const implied = (stronger: Finding, check: () => Finding): Finding =>
  stronger.kind === "holds" ? holds : check();

function linearizability(
  specification: AnySpecification,
  operations: readonly Operation[],
  limit: Limit,
  meter: Meter | null,
): Finding {
  const verdict = checkOperations(specification, operations, limit, meter);
  if (verdict.kind === "ok") return holds;
  if (verdict.kind === "unknown") return unknown(verdict.why);
  const { blocking, why } = verdict.evidence;
  return { kind: "fails", why, operations: [blocking] };
}

function guessed(history: readonly HistoryEvent[]): AnySpecification {
  const model = modelOf(history);
  if (model === null)
    throw new Mistake(
      `No known object has all the operations of this history: give a specification. The known objects are ${modelNames.join(", ")}.`,
    );
  return models[model];
}
