/** A handler returns the whole next state, and every node is a proposer too. What happens to the fields that you leave out? */
import { effects } from "lightcone";
import type { Message } from "lightcone/protocols/paxos";

const effect = effects<Message>();

function answer(to: string, message: Message) {
  return [effect.sync(), effect.send(to, message)];
}

const acceptor: Acceptor = {
  Prepare(state, { ballot }, { from }) {
    if (ballot <= state.promised) return [state];
    const { accepted } = state;
    return [{ ...state, promised: ballot }, ...answer(from, { type: "Promise", ballot, accepted })];
  },
  Accept(state, { ballot, value }, { from }) {
    if (ballot < state.promised) return [state];
    const accepted = { ballot, value };
    return [{ promised: ballot, accepted } as typeof state, ...answer(from, { type: "Accepted", ballot })];
  },
  onDisk: ({ promised, accepted }) => ({ promised, accepted }),
};
