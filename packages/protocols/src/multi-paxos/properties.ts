/** Properties of Multi-Paxos: those of Paxos for each slot, and one order of commands for all replicas. */
import type { Monitor, NodeView, Protocol } from "@lightcone/simulation";
import { ofEachPair } from "../each-pair.ts";
import type { Accepted, Command, Message, Proposal, State, Timer } from "./state.ts";

type Properties = Pick<Protocol<State, Message, Timer>, "always" | "onStep" | "monitors" | "sometimes">;
type Nodes = readonly NodeView<State>[];

export const onePrefix =
  "what one replica has applied is a beginning of what another one has, or the other way round";
export const oneValue = "in a ballot one command is proposed for a slot";
export const promise = "an acceptor's promise never goes back, and it accepts nothing below it";
export const chosenStays = "once a command is chosen for a slot, every later ballot has it there (P2b)";
/** Not a property of nodes, but of the clients' history. */
export const linearizable = "clients see one register";

const isSame = (a: Command, b: Command): boolean =>
  a === b || (a.type === "Operation" ? b.type === "Operation" && a.id === b.id : b.type === "Noop");

/** Every log must be a prefix of the longest one. Commands that a snapshot has replaced cannot be compared. */
function haveOnePrefix(nodes: Nodes): boolean {
  const { state: longest } = nodes.reduce((a, b) => (b.state.replica.slot > a.state.replica.slot ? b : a));
  return nodes.every(({ state }) => state === longest || isPrefix(state, longest));
}

function isPrefix({ chosen, snapshot }: State, longest: State): boolean {
  const shift = snapshot.slot - longest.snapshot.slot;
  const end = Math.min(chosen.length, longest.chosen.length - shift);
  for (let i = Math.max(0, -shift); i < end; i++)
    if (!isSame(chosen[i]!, longest.chosen[i + shift]!)) return false;
  return true;
}

function agreeInBallots(a: Accepted, b: Accepted): boolean {
  for (const slot in a) {
    const one = a[slot]!;
    const other = b[slot];
    if (one.ballot === other?.ballot && !isSame(one.command, other.command)) return false;
  }
  return true;
}

/** For each slot, the command that a leader knows to be chosen, with the first such ballot; null if there is none. */
type Known = readonly (Proposal | null)[];

/** The memory is null after a violation. */
const chosen: Monitor<State, Known | null> = {
  init: [],
  step(memory, { node }, nodes) {
    if (memory === null) return null;
    const { state } = nodes.find(({ id }) => id === node)!;
    const known = state.role.is === "leader" ? withChosen(memory, state) : memory;
    return isKept(known, state.accepted) ? known : null;
  },
  holds: (memory) => memory !== null,
};

function withChosen(before: Known, { chosen, snapshot, promised: ballot }: State): Known {
  let known = before;
  for (let i = 0; i < chosen.length; i++) {
    const slot = snapshot.slot + i + 1;
    if (known[slot]) continue;
    const gap = new Array<null>(Math.max(0, slot + 1 - known.length)).fill(null);
    known = [...known, ...gap].with(slot, { ballot, command: chosen[i]! });
  }
  return known;
}

const isKept = (known: Known, accepted: Accepted): boolean =>
  known.every((first, slot) => {
    const proposal = accepted[slot];
    return !first || !proposal || proposal.ballot < first.ballot || isSame(proposal.command, first.command);
  });

function acceptsNothingBelow(promised: number, before: Accepted, after: Accepted): boolean {
  if (before === after) return true;
  for (const slot in after) {
    const { ballot } = after[slot]!;
    if (ballot < promised && ballot !== before[slot]?.ballot) return false;
  }
  return true;
}

export const properties: Properties = {
  always: {
    [onePrefix]: haveOnePrefix,
    [oneValue]: ofEachPair(({ accepted }: State) => accepted, agreeInBallots),
  },
  onStep: {
    [promise]: (before, { kind }, after) =>
      kind === "restart" ||
      (after.promised >= before.promised &&
        acceptsNothingBelow(before.promised, before.accepted, after.accepted)),
  },
  monitors: { [chosenStays]: chosen },
  sometimes: {
    "a command is chosen": (nodes) => nodes.some(({ state }) => state.replica.slot > 0),
  },
};
