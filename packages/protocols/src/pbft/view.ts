/** How a PBFT replica and its messages look in pictures. */
import type { StateView, ViewContext } from "@lightcone/simulation";
import { wordsIn } from "../raft/view.ts";
import { primaryOf } from "./certificates.ts";
import type { Message, Proposal, State } from "./state.ts";

export function view(state: State, context: ViewContext): StateView {
  const role = primaryOf(state.view, context) === context.self ? "primary" : "backup";
  return {
    role: state.isChanging ? "waiting" : role,
    term: `view ${state.view}`,
    prepared: Object.values(state.prepared).map(({ proposal }) => numbered(proposal)),
    "executed up to": state.service.seq,
    value: wordsIn(state.service.machine),
    "proposals in this view": proposalsIn(state),
  };
}

/** A faulty primary can skip numbers, so the log may have holes. */
function proposalsIn({ log, stable }: State) {
  const length = Math.max(stable.seq, ...Object.keys(log).map(Number)) - stable.seq;
  const slots = Array.from({ length }, (_, i) => log[stable.seq + 1 + i]);
  const open = slots.findIndex((slot) => slot?.stage !== "committed");
  return {
    entries: slots.map((slot) => (slot?.proposal ? textOf(slot.proposal) : null)),
    first: stable.seq + 1,
    committed: stable.seq + (open < 0 ? length : open),
  };
}

export const textOf = ({ request }: Proposal) => (request ? wordsIn(request.value.operation) : "no-op");
const numbered = (proposal: Proposal) => `#${proposal.vote.value.seq} ${textOf(proposal)}`;

export function label(message: Message): string | undefined {
  const { type } = message;
  if (type === "Request") return `${type}(${wordsIn(message.request.value.operation)})`;
  if (type === "PrePrepare") return `${type}(${numbered(message.proposal)})`;
  if (type === "ViewChange") return `${type}(${message.change.value.to})`;
  if (type === "NewView") return `${type}(${message.newView.value.view})`;
  return type === "Reply" && message.result !== null ? `${type}(${wordsIn(message.result)})` : type;
}
