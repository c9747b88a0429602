import type { Invariant, NodeChange } from "../judge/scenarios/invariants.ts";
import { electionRules } from "./election-rules.ts";
import { type RaftFacts, readRaftFacts } from "./facts.ts";
import { Ledger } from "./ledger.ts";
import { logRules } from "./log-rules.ts";

const rules = Object.entries({ ...electionRules, ...logRules });

/**
 * The safety rules of Raft with a fixed membership, as `invariants` for `testService`. They see a server only through
 * `facts`, so its state and its messages can have any shape.
 *
 * @example
 * import { testService } from "lightcone/checkers/judge";
 *
 * // Each of these servers declares itself leader.
 * const usurper = defineProtocol<string>({ name: "usurper", init: ({ self }) => [self], onMessage: {}, onTimer: {} });
 * testService(usurper, {
 *   specification: null,
 *   workload: null,
 *   invariants: raftInvariants((self: string) => ({ role: "leader", term: 1, votedFor: self })),
 * });
 */
export function raftInvariants<State>(facts: (state: State) => RaftFacts): Record<string, Invariant<State>> {
  let latest = new Observer(facts);
  const invariantOf =
    (name: string): Invariant<State> =>
    () => {
      // A run starts each invariant once, so a second start belongs to the next run.
      if (latest.names.has(name)) latest = new Observer(facts);
      const observer = latest;
      observer.names.add(name);
      let steps = 0;
      return (change) => {
        if (++steps > observer.steps) observer.read(change);
        return observer.broken?.get(name);
      };
    };
  return Object.fromEntries(rules.map(([name]) => [name, invariantOf(name)]));
}

/** The invariants of one run share an observer, so that each step is read only once. */
class Observer<State> {
  readonly names = new Set<string>();
  steps = 0;
  /** The first sentence of each broken rule. */
  broken: Map<string, string> | null = null;
  private ledger: Ledger | null = null;
  private readonly facts: (state: State) => RaftFacts;

  constructor(facts: (state: State) => RaftFacts) {
    this.facts = facts;
  }

  read({ node, after, event, nodes }: NodeChange<State>): void {
    this.steps++;
    // Later violations are mostly consequences of the first.
    if (this.broken && [...this.broken.keys()].some((name) => this.names.has(name))) return;
    this.ledger ??= new Ledger(nodes.length);
    const change = this.ledger.record(node, readRaftFacts(this.facts(after)), event.kind === "restart");
    if (!change) return;
    for (const [name, rule] of rules) {
      const says = rule(change, this.ledger);
      if (says === null || this.broken?.has(name)) continue;
      (this.broken ??= new Map()).set(name, says);
      if (this.names.has(name)) return;
    }
  }
}
