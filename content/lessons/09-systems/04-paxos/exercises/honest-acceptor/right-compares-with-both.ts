/** Accepting leaves `promised` alone, but the accepted ballot counts as a promise too. */
import { effects } from "lightcone";
import type { Message } from "lightcone/protocols/paxos";

const effect = effects<Message>();

function answer(to: string, message: Message) {
  return [effect.sync(), effect.send(to, message)];
}

const acceptor: Acceptor = {
  Prepare(state, { ballot }, { from }) {
    if (ballot <= Math.max(state.promised, state.accepted?.ballot ?? 0)) return [state];
    const { accepted } = state;
    return [{ ...state, promised: ballot }, ...answer(from, { type: "Promise", ballot, accepted })];
  },
  Accept(state, { ballot, value }, { from }) {
    if (ballot < Math.max(state.promised, state.accepted?.ballot ?? 0)) return [state];
    const accepted = { ballot, value };
    return [{ ...state, accepted }, ...answer(from, { type: "Accepted", ballot })];
  },
  onDisk: ({ promised, accepted }) => ({ promised, accepted }),
};
