/** A node can accept a ballot whose first message it never received. What does your node do if a lower proposal arrives after that? */
import { defineProtocol, effects } from "lightcone/simulation";

type Vote = { n: number; value: string };
type NodeState = {
  floor: number;
  vote: Vote | null;
  own: Vote;
  reports: Record<string, Vote | null>;
  votes: Record<string, number>;
  waiting: string[];
  decided: string | null;
};
type Message =
  | { type: "Ask"; n: number }
  | { type: "Report"; n: number; vote: Vote | null }
  | { type: "Offer"; vote: Vote }
  | { type: "Voted"; vote: Vote };
const { send, broadcast, reply, setTimer } = effects<Message, "try">();

const consensus = defineProtocol<NodeState, Message, "try">({
  name: "consensus",
  init: () => [
    { floor: 0, vote: null, own: { n: 0, value: "" }, reports: {}, votes: {}, waiting: [], decided: null },
  ],
  onRequest(state, { id, operation }) {
    if (state.decided !== null) return [state, reply(id, state.decided)];
    const own = { ...state.own, value: (operation as Vote).value };
    return [{ ...state, own, waiting: [...state.waiting, id] }, setTimer("try", { afterMs: 1 })];
  },
  onTimer: {
    try(state, { self, cluster }) {
      if (state.decided !== null) return [state];
      const n = 10 * Math.floor(Math.max(state.floor, state.own.n) / 10 + 1) + cluster.indexOf(self);
      return [
        { ...state, own: { ...state.own, n }, reports: {} },
        ...broadcast(cluster, { type: "Ask", n }),
        setTimer("try", { betweenMs: [100, 300] }),
      ];
    },
  },
  onMessage: {
    Ask: (state, { n }, { from }) =>
      n > state.floor
        ? [{ ...state, floor: n }, send(from, { type: "Report", n, vote: state.vote })]
        : [state],
    Report(state, { n, vote }, { from, cluster }) {
      if (n !== state.own.n || from in state.reports) return [state];
      const next = { ...state, reports: { ...state.reports, [from]: vote } };
      const reports = Object.values(next.reports);
      if (reports.length !== Math.floor(cluster.length / 2) + 1) return [next];
      const { value } = reports.flatMap((one) => one ?? []).sort((a, b) => b.n - a.n)[0] ?? state.own;
      return [next, ...broadcast(cluster, { type: "Offer", vote: { n, value } })];
    },
    Offer: (state, { vote }, { cluster }) =>
      vote.n < state.floor ? [state] : [{ ...state, vote }, ...broadcast(cluster, { type: "Voted", vote })],
    Voted(state, { vote }, { from, cluster }) {
      const votes = { ...state.votes, [from]: vote.n };
      if (2 * Object.values(votes).filter((n) => n === vote.n).length <= cluster.length)
        return [{ ...state, votes }];
      return [
        { ...state, decided: vote.value, waiting: [] },
        ...state.waiting.map((id) => reply(id, vote.value)),
      ];
    },
  },
});
