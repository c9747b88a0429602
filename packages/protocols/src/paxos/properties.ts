/** The safety properties of consensus (Lamport 2001, §2.1), and the invariant from which the paper derives them. */
import type { Monitor, NodeView } from "@lightcone/simulation";
import type { Proposal, State, Value } from "./single-decree.ts";

type Nodes = readonly NodeView<State>[];

const learned = (nodes: Nodes) => nodes.map(({ state }) => state.chosen).filter((value) => value !== null);

export const consistency = "only a single value is learned";
const nontriviality = "only a value that was proposed is learned";
export const promise = "an acceptor's ballot never goes back, and it accepts nothing below its promise";
export const p2b = "once a value is chosen, every later proposal has that value (P2b)";

/** Each proposal, in the order of ballots, and whether its proposer knows that a majority has accepted it. */
type Proposals = readonly (Proposal & { readonly isChosen: boolean })[];

/**
 * An acceptance counts once the proposer has received it. Before that, it may not be on disk, and a crash can undo it.
 */
const chosenStays: Monitor<State, Proposals> = {
  init: [],
  step(proposals, { node }, nodes) {
    const { ballot, proposed: value, acceptedBy } = nodes.find(({ id }) => id === node)!.state;
    const known = proposals.find((proposal) => proposal.ballot === ballot);
    const isChosen = 2 * acceptedBy.length > nodes.length;
    if (value === null || known?.isChosen === isChosen) return proposals;
    const others = proposals.filter((proposal) => proposal !== known);
    return [...others, { ballot, value, isChosen }].sort((a, b) => a.ballot - b.ballot);
  },
  holds(proposals) {
    const first = proposals.findIndex(({ isChosen }) => isChosen);
    return first < 0 || proposals.slice(first).every(({ value }) => value === proposals[first]!.value);
  },
};

export const propertiesOf = (values: readonly Value[]) => ({
  always: {
    [consistency]: (nodes: Nodes) => new Set(learned(nodes)).size <= 1,
    [nontriviality]: (nodes: Nodes) => learned(nodes).every((value) => values.includes(value)),
  },
  onStep: {
    [promise]: (before: State, { kind }: { readonly kind: string }, after: State) =>
      kind === "restart" ||
      (after.promised >= before.promised &&
        (after.accepted === before.accepted || after.accepted!.ballot >= before.promised)),
  },
  monitors: { [p2b]: chosenStays },
  sometimes: { "a value is chosen": (nodes: Nodes) => learned(nodes).length > 0 },
});
