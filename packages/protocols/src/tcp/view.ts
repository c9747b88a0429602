/** How a TCP endpoint and its segments look in pictures. */
import type { QueueView, StateView } from "@lightcone/simulation";
import { hasFin, type Segment, sizeOf } from "./segment.ts";
import { distance } from "./sequence.ts";
import type { State, Tcp } from "./state.ts";

export const view = (tcp: Tcp, state: State): StateView => ({
  role: state.phase,
  "bytes delivered": state.delivered.reduce((sum, bytes) => sum + sizeOf(bytes), 0),
  "sent, not acknowledged":
    state.phase === "ESTABLISHED" && state.send.una !== state.send.max ? sendWindow(tcp, state) : undefined,
});

/** One box for each full segment in flight, with its first sequence number counted from the SYN. */
function sendWindow({ mss }: Tcp, { send: { iss, una, max, edge }, congestion }: State): QueueView {
  const segments = (bytes: number) => Math.ceil(Math.max(0, bytes) / mss);
  return {
    queue: Array.from({ length: segments(distance(una, max)) }, (_, i) => distance(iss, una) + i * mss),
    window: [0, segments(Math.min(distance(una, edge), congestion.cwnd))],
  };
}

/** Data segments have the ACK bit too, but their data is what matters. */
export function label(segment: Segment): string {
  const { type, seq, ack, data, window } = segment;
  if (sizeOf(data) > 0) return `data${hasFin(segment) ? " FIN" : ""}(seq ${seq})`;
  if (type === "ACK") return `ACK(${ack}${window === 0 ? ", window 0" : ""})`;
  return type === "SYN ACK" ? `${type}(seq ${seq}, ack ${ack})` : `${type}(seq ${seq})`;
}
