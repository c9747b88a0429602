/** A message can be late by any amount of time. What does a node know about the write when it stops waiting? */
import { defineProtocol, effects } from "lightcone/simulation";

type ScoreOperation = { f: "write"; value: number } | { f: "read" };
type ScoreWrite = { id: string; value: number; version: number };
type ScoreState = {
  value: number | null;
  version: number;
  announced: number; // the newest version that may be visible anywhere
  reads: string[];
  acks: Record<string, number>;
};
type ScoreMessage =
  | { type: "Announce"; write: ScoreWrite }
  | { type: "Ack"; write: ScoreWrite }
  | { type: "Publish"; write: ScoreWrite };
const _do = effects<ScoreMessage, "give up">();

const _serve = (state: ScoreState) =>
  state.version < state.announced
    ? ([state] as const)
    : ([
        { ...state, reads: [] as string[] },
        ...state.reads.map((id) => _do.reply(id, state.value)),
      ] as const);

const scoreboard = defineProtocol<ScoreState, ScoreMessage, "give up">({
  name: "scoreboard",
  init: () => [{ value: null, version: 0, announced: 0, reads: [], acks: {} }],
  onRequest(state, { id, operation }, { self, peers, cluster }) {
    const asked = operation as ScoreOperation;
    if (asked.f === "read") return _serve({ ...state, reads: [...state.reads, id] });
    const version = Math.floor(state.announced) + 1 + cluster.indexOf(self) / cluster.length;
    const write = { id, value: asked.value, version };
    return [{ ...state, announced: version }, ..._do.broadcast(peers, { type: "Announce", write })];
  },
  onMessage: {
    Announce: (state, { write }, { from }) => [
      { ...state, announced: Math.max(state.announced, write.version) },
      _do.send(from, { type: "Ack", write }),
      _do.setTimer("give up", { afterMs: 30_000 }),
    ],
    Ack(state, { write }, { peers, cluster }) {
      const count = (state.acks[write.id] ?? 0) + 1;
      const next = { ...state, acks: { ...state.acks, [write.id]: count } };
      if (count !== peers.length) return [next];
      return [next, _do.reply(write.id, null), ..._do.broadcast(cluster, { type: "Publish", write })];
    },
    Publish: (state, { write: { value, version } }) =>
      version > state.version ? _serve({ ...state, value, version }) : [state],
  },
  onTimer: { "give up": (state) => _serve({ ...state, version: state.announced }) },
});
