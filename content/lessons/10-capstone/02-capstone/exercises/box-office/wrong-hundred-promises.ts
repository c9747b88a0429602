/** A customer can ask for a sold seat after any number of other sales. Which promises may a server forget? */
import { defineProtocol, effects } from "lightcone/simulation";

type Order = { seat: number; votes: Record<string, boolean> };
type Office = {
  promised: Record<number, string>; // a request's id for each seat
  orders: Record<string, Order>; // this server's requests, by id
};
type OfficeMessage = { type: "Ask"; id: string; seat: number } | { type: "Vote"; id: string; isYes: boolean };

const office = effects<OfficeMessage, string>();

function askAll(servers: readonly string[], id: string, seat: number) {
  return [
    ...office.broadcast(servers, { type: "Ask", id, seat }),
    office.setTimer("retry", { afterMs: 200 }, id),
  ];
}

const boxOffice = defineProtocol<Office, OfficeMessage, string>({
  name: "box office",
  init: () => [{ promised: {}, orders: {} }],
  onRequest(state, { id, operation }, { self, peers, cluster }) {
    const { seat } = operation as { seat: number };
    const orders = { ...state.orders, [id]: { seat, votes: {} } };
    return [{ ...state, orders }, ...askAll(cluster, id, seat)];
  },
  onMessage: {
    Ask(state, { id, seat }, { from }) {
      const first = state.promised[seat] ?? id;
      const promised = Object.fromEntries(Object.entries({ ...state.promised, [seat]: first }).slice(-100));
      return [{ ...state, promised }, office.send(from, { type: "Vote", id, isYes: first === id })];
    },
    Vote(state, { id, isYes }, { from }) {
      const order = state.orders[id]!;
      const votes = { ...order.votes, [from]: isYes };
      const orders = { ...state.orders, [id]: { ...order, votes } };
      const same = Object.values(votes).filter((vote) => vote === isYes);
      if (same.length < 2) return [{ ...state, orders }];
      return [{ ...state, orders }, office.reply(id, isYes), office.cancelTimer("retry", id)];
    },
  },
  onTimer: {
    retry(state, { key, cluster }) {
      return [state, ...askAll(cluster, key, state.orders[key]!.seat)];
    },
  },
});
