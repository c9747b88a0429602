/** The number of states of the TLA+ module `TwoPhase`, as TLC counts them. */
import { explore, type Transition } from "lightcone/checkers";
import { claim, type Claim, type Computed } from "lightcone/protocols/claims";

/**
 * The state of the lesson's cell, with each set of participants as the bits of a number, because six participants take
 * seconds with lists. The coordinator's message follows from its decision. A participant that is in neither `prepared`,
 * `committed` nor `aborted` is working.
 */
type State = readonly [
  prepared: number,
  committed: number,
  aborted: number,
  votes: number,
  heard: number,
  decision: number,
];

const none = 0;
const commit = 1;
const abort = 2;

function count({ participants }: { readonly participants: number }): Computed {
  const all = 2 ** participants - 1;

  function next([prepared, committed, aborted, votes, heard, decision]: State) {
    const steps: Transition<State>[] = [];
    const step = (label: string, ...state: State) => steps.push({ label, state });
    if (decision === none && heard === all)
      step("decide to commit", prepared, committed, aborted, votes, heard, commit);
    if (decision === none) step("decide to abort", prepared, committed, aborted, votes, heard, abort);
    for (let one = 1; one <= all; one *= 2) {
      if (((prepared | committed | aborted) & one) === 0) {
        step("prepare", prepared | one, committed, aborted, votes | one, heard, decision);
        step("give up", prepared, committed, aborted | one, votes, heard, decision);
      }
      if (decision === none && votes & one)
        step("hear", prepared, committed, aborted, votes, heard | one, decision);
      if (decision === commit)
        step("commit", prepared & ~one, committed | one, aborted & ~one, votes, heard, decision);
      if (decision === abort)
        step("abort", prepared & ~one, committed & ~one, aborted | one, votes, heard, decision);
    }
    return steps;
  }

  const { distinct, generated, depth, checked } = explore<State>({
    initial: [[0, 0, 0, 0, 0, none]],
    next,
    always: {
      "no participant commits while another aborts": ([, committed, aborted]) =>
        committed === 0 || aborted === 0,
    },
    encode: (state) => state,
    decode: (code) => code as State,
  });
  const figures = { states: { value: distinct }, generated: { value: generated }, depth: { value: depth } };
  return { figures, checked };
}

export const claims: readonly Claim[] = [
  claim({
    id: "two-phase-spec.states",
    sentence:
      "The specification of two-phase commit with three participants has as many states as TLC finds.",
    source: {
      author: "The TLA+ project",
      title: "TLA+ Examples: recorded results for the module TwoPhase",
      venue: "github.com/tlaplus/Examples",
      year: 2026,
    },
    published: [{ at: { participants: 3 }, figures: { states: 288, generated: 1146, depth: 11 } }],
    tolerance: { grade: "G0" },
    defaults: { participants: 3 },
    compute: count,
  }),

  claim({
    id: "two-phase-spec.six-participants",
    sentence: "With six participants, the specification of two-phase commit has 50,816 reachable states.",
    source: {
      author: "Jim Gray and Leslie Lamport",
      title: "Consensus on transaction commit (closing comment of the module TwoPhase)",
      venue: "ACM Transactions on Database Systems 31(1)",
      year: 2006,
    },
    published: [{ at: { participants: 6 }, figures: { states: 50_816 } }],
    tolerance: { grade: "G0" },
    defaults: { participants: 6 },
    compute: count,
  }),
];
