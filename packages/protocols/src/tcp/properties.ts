/** The properties that must hold after every event. */
import type { NodeView, Protocol } from "@lightcone/simulation";
import type { Segment } from "./segment.ts";
import { distance, isBefore, latest, plus } from "./sequence.ts";
import { type Options, type Phase, type State, type Timer, userOf } from "./state.ts";

type Properties = Pick<Protocol<State, Segment, Timer>, "always" | "onStep" | "sometimes">;
type Nodes = readonly NodeView<State>[];

export const prefix = "what is delivered is a beginning of what was sent: no gap, nothing twice, in order";
export const incarnation = "nothing is delivered that belongs to an older connection";
const conserved = "what is acknowledged has arrived, and what has arrived was sent";
export const inWindow =
  "SND.UNA ≤ SND.NXT ≤ SND.UNA + SND.WND, but for a byte that asks whether a window is open";
export const uncrowded = "what is sent leaves no more under way than the congestion window allows";

const unsynchronized: readonly Phase[] = ["CLOSED", "LISTEN", "SYN-SENT"];

/** Both directions of a connection, if the two ends agree on the initial sequence numbers. */
function ends(nodes: Nodes): readonly { readonly from: NodeView<State>; readonly to: NodeView<State> }[] {
  const [a, b] = nodes;
  if (!a?.up || !b?.up || [a, b].some(({ state }) => unsynchronized.includes(state.phase))) return [];
  const isOne = a.state.receive.irs === b.state.send.iss && b.state.receive.irs === a.state.send.iss;
  return isOne
    ? [
        { from: a, to: b },
        { from: b, to: a },
      ]
    : [];
}

export const properties = (options: Options): Properties => ({
  always: {
    [prefix]: (nodes) =>
      nodes.every(({ id, state: { delivered } }) => {
        const other = nodes.find((node) => node.id !== id)!;
        const { bytes } = userOf(
          options,
          other.id,
          nodes.map((node) => node.id),
        );
        return (
          delivered.length === 0 ||
          (delivered.length === 1 && delivered[0]![1] === 0 && delivered[0]![2] <= bytes)
        );
      }),
    [incarnation]: (nodes) =>
      ends(nodes).every(({ from, to }) =>
        to.state.delivered.every(([of]) => of === `${from.id}${from.state.connection}`),
      ),
    [conserved]: (nodes) =>
      ends(nodes).every(
        ({ from: { state: sender }, to: { state: receiver } }) =>
          !isBefore(receiver.receive.nxt, sender.send.una) &&
          !isBefore(sender.send.max, receiver.receive.nxt),
      ),
    [inWindow]: (nodes) =>
      nodes.every(({ state: { send } }) => {
        const end = latest(send.edge, plus(send.una, 1));
        return !isBefore(send.nxt, send.una) && !isBefore(send.max, send.nxt) && !isBefore(end, send.max);
      }),
  },
  onStep: {
    [uncrowded]: (before, _, { send, congestion }) =>
      send.max === before.send.max ||
      send.iss !== before.send.iss ||
      distance(send.una, send.nxt) <= congestion.cwnd,
  },
  sometimes: {
    "both ends have closed": (nodes) => nodes.every(({ state }) => state.ended === "closed"),
  },
});
