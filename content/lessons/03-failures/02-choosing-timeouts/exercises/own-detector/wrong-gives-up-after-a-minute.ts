/** A node can be cut off for any length of time. Do the others ever stop talking to it, or stop suspecting a dead one? */
import { defineProtocol, effects, type NodeId } from "lightcone/simulation";

type Ticks = Record<NodeId, number>;
type Signal = { type: "Gossip"; latest: Ticks };
type Watcher = { suspected: NodeId[]; latest: Ticks };

const { broadcast, setTimer } = effects<Signal, "tick">();
const tick = setTimer("tick", { afterMs: 100 });

const watchdog = defineProtocol<Watcher, Signal, "tick">({
  name: "watchdog",
  init: () => [{ suspected: [], latest: {} }, tick],
  onMessage: {
    Gossip(state, { latest }, { cluster }) {
      const merged = cluster.map((node) => [node, Math.max(state.latest[node] ?? 0, latest[node] ?? 0)]);
      return [{ ...state, latest: Object.fromEntries(merged) }];
    },
  },
  onTimer: {
    tick(state, { self, peers }) {
      const now = (state.latest[self] ?? 0) + 1;
      const latest = { ...state.latest, [self]: now };
      const suspected = peers.filter((peer) => now - (latest[peer] ?? 0) > 5);
      const members = peers.filter((peer) => now - (latest[peer] ?? 0) < 600);
      return [{ suspected, latest }, tick, ...broadcast(members, { type: "Gossip", latest })];
    },
  },
});
