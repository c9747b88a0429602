/** A server cannot know whether its promise has led to a sale. When is it safe to forget it? */
import { defineProtocol, effects } from "lightcone/simulation";

type Order = { seat: number; votes: Record<string, boolean> };
type Office = { promised: Record<number, string>; orders: Record<string, Order> };
type OfficeMessage = { type: "Ask"; id: string; seat: number } | { type: "Vote"; id: string; isYes: boolean };

const office = effects<OfficeMessage, "retry" | "expire">();
const askAll = (servers: readonly string[], id: string, seat: number) => [
  ...office.broadcast(servers, { type: "Ask", id, seat }),
  office.setTimer("retry", { afterMs: 200 }, id),
];

const boxOffice = defineProtocol<Office, OfficeMessage, "retry" | "expire">({
  name: "box office",
  init: () => [{ promised: {}, orders: {} }],
  onRequest(state, { id, operation }, { cluster }) {
    const { seat } = operation as { seat: number };
    const orders = { ...state.orders, [id]: { seat, votes: {} } };
    return [{ ...state, orders }, ...askAll(cluster, id, seat)];
  },
  onMessage: {
    Ask(state, { id, seat }, { from }) {
      const promised = { ...state.promised, [seat]: state.promised[seat] ?? id };
      return [
        { ...state, promised },
        office.send(from, { type: "Vote", id, isYes: promised[seat] === id }),
        office.setTimer("expire", { afterMs: 300_000 }),
      ];
    },
    Vote(state, { id, isYes }, { from }) {
      const order = state.orders[id]!;
      const votes = { ...order.votes, [from]: isYes };
      const next = { ...state, orders: { ...state.orders, [id]: { ...order, votes } } };
      const isDecided = Object.values(votes).filter((vote) => vote === isYes).length >= 2;
      return isDecided ? [next, office.reply(id, isYes), office.cancelTimer("retry", id)] : [next];
    },
  },
  onTimer: {
    expire: (state) => [{ ...state, promised: {} }],
    retry: (state, { key, cluster }) => [state, ...askAll(cluster, key, state.orders[key]!.seat)],
  },
});
