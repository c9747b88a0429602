/** Any number of reads can reach a node while a write is held up. Does each of them get its answer? */
import { defineProtocol, effects } from "lightcone/simulation";

type ScoreOperation = { f: "write"; value: number } | { f: "read" };
type ScoreWrite = { id: string; value: number; version: number };
// Everything that one node remembers, as plain data.
type ScoreState = {
  value: number | null;
  version: number;
  announced: number; // the newest version that may be visible anywhere
  reads: string[]; // the ids of the waiting reads
  acks: Record<string, number>; // a count for each write, by its id
};
type ScoreMessage =
  | { type: "Announce"; write: ScoreWrite }
  | { type: "Ack"; write: ScoreWrite }
  | { type: "Publish"; write: ScoreWrite };

// A handler returns the next state,
// followed by effects such as _do.reply(request.id, result).
const _do = effects<ScoreMessage>();

/** Answers the waiting reads, unless a newer value is on its way. */
function _serve(state: ScoreState) {
  if (state.version < state.announced) return [state] as const;
  const next: ScoreState = { ...state, reads: [] };
  const replies = state.reads.map((id) => _do.reply(id, state.value));
  return [next, ...replies] as const;
}

const scoreboard = defineProtocol<ScoreState, ScoreMessage>({
  name: "scoreboard",
  init: () => [{ value: null, version: 0, announced: 0, reads: [], acks: {} }],
  onRequest(state, request, context) {
    const operation = request.operation as ScoreOperation;
    if (operation.f === "read") {
      return _serve({ ...state, reads: [...state.reads, request.id].slice(-50) });
    }
    // A Lamport clock. The fraction breaks ties between nodes.
    const { self, peers, cluster } = context;
    const fraction = cluster.indexOf(self) / cluster.length;
    const version = Math.floor(state.announced) + 1 + fraction;
    const write = { id: request.id, value: operation.value, version };
    return [{ ...state, announced: version }, ..._do.broadcast(peers, { type: "Announce", write })];
  },
  onMessage: {
    Announce(state, { write }, { from }) {
      const announced = Math.max(state.announced, write.version);
      return [{ ...state, announced }, _do.send(from, { type: "Ack", write })];
    },
    Ack(state, { write }, { peers, cluster }) {
      const count = (state.acks[write.id] ?? 0) + 1;
      const acks = { ...state.acks, [write.id]: count };
      if (count !== peers.length) return [{ ...state, acks }];
      return [
        { ...state, acks },
        _do.reply(write.id, null),
        ..._do.broadcast(cluster, { type: "Publish", write }),
      ];
    },
    Publish(state, { write: { value, version } }) {
      if (version <= state.version) return [state];
      return _serve({ ...state, value, version });
    },
  },
});
