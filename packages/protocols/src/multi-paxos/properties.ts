/** Properties of Multi-Paxos: those of Paxos for each slot, and one order of commands for all replicas. */
import type { NodeView, Protocol } from "@lightcone/simulation";
import { changedKeys } from "../shared/changed-keys.ts";
import { appended, nodeMonitor, sharedPrefix } from "../shared/changes.ts";
import { ofEachPair } from "../shared/each-pair.ts";
import type { Accepted, Command, Message, Proposal, Slot, State, Timer } from "./state.ts";

type Properties = Pick<Protocol<State, Message, Timer>, "always" | "onStep" | "monitors" | "sometimes">;
type Nodes = readonly NodeView<State>[];

export const onePrefix =
  "what one replica has applied is a beginning of what another one has, or the other way round";
export const oneValue = "in a ballot one command is proposed for a slot";
export const promise = "an acceptor's promise never goes back, and it accepts nothing below it";
export const chosenStays = "once a command is chosen for a slot, every later ballot has it there (P2b)";

const isSame = (a: Command, b: Command): boolean =>
  a === b || (a.type === "Operation" ? b.type === "Operation" && a.id === b.id : b.type === "Noop");

/** The slot up to which a replica's log has not changed. */
const unchanged = (earlier: State | undefined, { snapshot, chosen }: State): Slot =>
  earlier?.snapshot.slot === snapshot.slot ? snapshot.slot + sharedPrefix(earlier.chosen, chosen) : 0;

/** Every log must be a prefix of the longest one. Commands that a snapshot has replaced cannot be compared. */
function haveOnePrefix(): (nodes: Nodes) => boolean {
  let passed: { readonly nodes: Nodes; readonly longest?: State } = { nodes: [] };
  return (nodes) => {
    const { state: longest } = nodes.reduce((a, b) => (b.state.replica.slot > a.state.replica.slot ? b : a));
    const checked = unchanged(passed.longest, longest);
    const holds = nodes.every(
      ({ state }, i) =>
        state === longest ||
        agreeAfter(Math.min(checked, unchanged(passed.nodes[i]?.state, state)), state, longest),
    );
    if (holds) passed = { nodes: [...nodes], longest };
    return holds;
  };
}

function agreeAfter(slot: Slot, { chosen, snapshot }: State, longest: State): boolean {
  const shift = snapshot.slot - longest.snapshot.slot;
  const end = Math.min(chosen.length, longest.chosen.length - shift);
  for (let i = Math.max(0, -shift, slot - snapshot.slot); i < end; i++)
    if (!isSame(chosen[i]!, longest.chosen[i + shift]!)) return false;
  return true;
}

const inChangedSlots = (
  earlier: Accepted | undefined,
  accepted: Accepted,
  holds: (slot: Slot) => boolean,
): boolean => earlier === accepted || changedKeys(earlier, accepted).every((slot) => holds(Number(slot)));

function agreeInBallots(a: Accepted, b: Accepted, earlierA?: Accepted, earlierB?: Accepted): boolean {
  const agree = (slot: Slot) =>
    a[slot]?.ballot !== b[slot]?.ballot || isSame(a[slot]!.command, b[slot]!.command);
  return inChangedSlots(earlierA, a, agree) && inChangedSlots(earlierB, b, agree);
}

/** For each slot, the command that a leader knows to be chosen, with the first such ballot; null if there is none. */
type Known = readonly (Proposal | null)[];

const chosen = nodeMonitor<State, Known>([], (memory, state, earlier) => {
  const known = state.role.is === "leader" ? withChosen(memory, state, earlier?.state) : memory;
  const isKept = (slot: Slot) => keeps(state.accepted[slot], known[slot]);
  for (let slot = earlier ? sharedPrefix(earlier.memory, known) : 0; slot < known.length; slot++)
    if (!isKept(slot)) return null;
  return !earlier || inChangedSlots(earlier.state.accepted, state.accepted, isKept) ? known : null;
});

function withChosen(before: Known, state: State, earlier?: State): Known {
  const { chosen, snapshot, promised: ballot } = state;
  const remembered = earlier?.role.is === "leader" ? unchanged(earlier, state) : 0;
  let known = before;
  for (let i = Math.max(0, remembered - snapshot.slot); i < chosen.length; i++) {
    const slot = snapshot.slot + i + 1;
    if (known[slot]) continue;
    const first = { ballot, command: chosen[i]! };
    const gap = new Array<null>(Math.max(0, slot - known.length)).fill(null);
    known = slot < known.length ? known.with(slot, first) : appended(known, [...gap, first]);
  }
  return known;
}

const keeps = (proposal?: Proposal, first?: Proposal | null): boolean =>
  !first || !proposal || proposal.ballot < first.ballot || isSame(proposal.command, first.command);

const acceptsNothingBelow = (promised: number, before: Accepted, after: Accepted): boolean =>
  inChangedSlots(before, after, (slot) => {
    const { ballot } = after[slot]!;
    return ballot >= promised || ballot === before[slot]?.ballot;
  });

export const properties: Properties = {
  always: {
    [onePrefix]: haveOnePrefix(),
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
