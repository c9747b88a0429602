/**
 * A transfer over several hops, with reliability at the hops, at the ends, or both — Saltzer, Reed & Clark, "End-to-end arguments
 * in system design", ACM TOCS 2(4), 1984. The first node sends packets to the last one through all others. Each link may lose a
 * packet, and each node's memory may damage it after the link has checked it. There are two remedies, each on or off. With
 * `hopRetries` every hop repeats a packet until the next node has it. With `endToEnd` the last node checks the packets, and the
 * first repeats those that it does not acknowledge. Only the second makes the transfer correct, with or without the first. The
 * first makes it cheaper if losses are frequent.
 * Routers may crash and lose the packets in their memory. The ends survive crashes if they keep their state on disk (`durable`).
 * Departs from real networks: `loss` affects only packets, although the model's links may lose any message; and acknowledgements of
 * the last node reach the first one directly.
 */
import { type Context, defineProtocol, effects, type NodeId } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { benignFaults } from "../shared/assumptions.ts";
import { onDisk, rememberingEnds } from "./on-disk.ts";
import { hopsOptions } from "./option-rules.ts";

export type Packet = {
  readonly number: number;
  readonly attempt: number; //                  how often the first node had already sent it
  readonly isIntact: boolean;
};

export type Message =
  | { readonly type: "Packet"; readonly packet: Packet }
  | { readonly type: "HopAcknowledgement"; readonly packet: Packet }
  | { readonly type: "Acknowledgement"; readonly number: number };

export type State = {
  readonly next: number; //                     the number of the packet that the first node sends
  readonly attempt: number; //                  how often the first node has repeated that packet
  readonly queue: readonly Packet[]; //         packets to forward; the first one is being sent
  readonly newest: readonly [number, number]; // number and attempt of the newest packet received
  readonly transmissions: number; //            packets sent on the link to the next node
  readonly delivered: readonly Packet[];
};

export type Timer = "hop" | "end" | "pace";

export type Options = {
  readonly packets: number;
  readonly hopRetries: boolean;
  readonly endToEnd: boolean;
  /** The probabilities that a link loses a packet, and that a node damages one. */
  readonly loss: number;
  readonly damage: number;
  /** How long a hop waits for the next node; longer than a round trip on one link. */
  readonly hopMs: number;
  /**
   * How long the first node waits for the last one before it sends a packet again. If the hops retry, too, they usually
   * need less time; otherwise packets pile up in front of them.
   */
  readonly endMs: number;
  /** Whether the ends write their state to disk before they send. Otherwise a crash makes them forget it. */
  readonly durable: boolean;
};

/** The state of a packet after a link and a node's memory. */
type Receipt = {
  readonly fate: "lost" | "damaged" | "intact";
  readonly packet: Packet;
  readonly from: NodeId;
};

const { send, setTimer, cancelTimer, choose } = effects<Message, Timer>();

const isFirst = ({ self, cluster }: Context) => self === cluster[0];
const isLast = ({ self, cluster }: Context) => self === cluster.at(-1);
const nextHop = ({ self, cluster }: Context): NodeId => cluster[cluster.indexOf(self) + 1]!;

export const intact = "what is delivered is intact";
export const complete = "everything is delivered";

export const hops = (options: Partial<Options> = {}) => {
  const {
    packets = 3,
    hopRetries = true,
    endToEnd = true,
    loss = 0.1,
    damage = 0,
    hopMs = 50,
    endMs = 2_000,
    durable = false,
  } = checkedOptions("hops", options, hopsOptions);
  /** Sends the first packet of the queue. Without retries it leaves the queue at once. */
  const transmit = (state: State, context: Context) => {
    const [packet, ...rest] = state.queue;
    if (!packet) return [state] as const;
    const sent = { ...state, transmissions: state.transmissions + 1, queue: hopRetries ? state.queue : rest };
    const retry = hopRetries ? [setTimer("hop", { afterMs: hopMs })] : [];
    return [sent, send(nextHop(context), { type: "Packet", packet }), ...retry] as const;
  };

  /** Adds a packet to the queue, and sends it if the queue was empty. */
  const pass = (state: State, packet: Packet, context: Context) => {
    const queued = { ...state, queue: [...state.queue, packet] };
    return queued.queue.length === 1 ? transmit(queued, context) : ([queued] as const);
  };

  /** The first node sends its next packet, or repeats it if `attempt` is above 0. */
  const sendCurrent = (state: State, context: Context) => {
    if (state.next > packets) return [state] as const;
    const packet = { number: state.next, attempt: state.attempt, isIntact: true };
    const [sent, ...effects] = pass(state, packet, context);
    const patience = endToEnd
      ? [setTimer("end", { afterMs: endMs })]
      : hopRetries
        ? []
        : [setTimer("pace", { afterMs: hopMs })];
    return [sent, ...effects, ...patience] as const;
  };

  const sendNext = (state: State, context: Context) =>
    sendCurrent({ ...state, next: state.next + 1, attempt: 0 }, context);

  const deliver = (state: State, packet: Packet, { cluster }: Context) => {
    const isNew = packet.number > (state.delivered.at(-1)?.number ?? 0);
    const taken = isNew ? { ...state, delivered: [...state.delivered, packet] } : state;
    if (!endToEnd) return [taken] as const;
    // The check at the end treats a damaged packet as lost.
    if (!packet.isIntact) return [state] as const;
    return [taken, send(cluster[0]!, { type: "Acknowledgement", number: packet.number })] as const;
  };

  const protocol = defineProtocol<State, Message, Timer>({
    name: "transfer over hops",
    assumes: benignFaults,

    init(context) {
      const state: State = {
        next: 1,
        attempt: 0,
        queue: [],
        newest: [0, 0],
        transmissions: 0,
        delivered: [],
      };
      return isFirst(context) ? sendCurrent(state, context) : [state];
    },

    onTimer: {
      hop: transmit,
      end: (state, context) => sendCurrent({ ...state, attempt: state.attempt + 1 }, context),
      pace: sendNext,
    },

    onMessage: {
      Packet(state, { packet }, { from }) {
        const receipt = (fate: Receipt["fate"]): Receipt => ({ fate, packet, from });
        const arrives = 1 - loss;
        return [
          state,
          choose(
            "receipt",
            [receipt("intact"), receipt("damaged"), receipt("lost")].filter(
              ({ fate }) => (fate !== "damaged" || damage > 0) && (fate !== "lost" || loss > 0),
            ),
            [arrives * (1 - damage), arrives * damage, loss].filter((weight) => weight > 0),
          ),
        ];
      },
      HopAcknowledgement(state, { packet }, context) {
        const [first, ...queue] = state.queue;
        const isMine = first?.number === packet.number && first.attempt === packet.attempt;
        if (!isMine) return [state];
        const rest = { ...state, queue };
        const goesOn = isFirst(context) && !endToEnd;
        const [after, ...effects] = goesOn ? sendNext(rest, context) : transmit(rest, context);
        return [after, ...(after.queue.length === 0 ? [cancelTimer("hop")] : []), ...effects];
      },
      Acknowledgement(state, { number }, context) {
        if (number !== state.next) return [state];
        const [after, ...effects] = sendNext(state, context);
        return [after, ...(after.next > packets ? [cancelTimer("end")] : []), ...effects];
      },
    },

    onChoice: {
      receipt(before, { fate, packet, from }: Receipt, context) {
        if (fate === "lost") return [before];
        const acknowledged = hopRetries ? [send(from, { type: "HopAcknowledgement", packet })] : [];
        const [number, attempt] = before.newest;
        const isOld = packet.number < number || (packet.number === number && packet.attempt <= attempt);
        if (isOld && number > 0) return [before, ...acknowledged];
        const state = { ...before, newest: [packet.number, packet.attempt] as const };
        const kept = fate === "damaged" ? { ...packet, isIntact: false } : packet;
        const [after, ...effects] = isLast(context)
          ? deliver(state, kept, context)
          : pass(state, kept, context);
        return [after, ...acknowledged, ...effects];
      },
    },

    always: {
      [intact]: (nodes) => nodes.at(-1)!.state.delivered.every(({ isIntact }) => isIntact),
      "what is delivered is in order, each packet once": (nodes) =>
        nodes.at(-1)!.state.delivered.every(({ number }, i, all) => i === 0 || number > all[i - 1]!.number),
    },

    onStep: rememberingEnds,

    sometimes: {
      [complete]: (nodes) => nodes.at(-1)!.state.delivered.length === packets,
      "a packet was sent again": (nodes) =>
        nodes.some(({ state }) => state.transmissions > packets || state.attempt > 0),
    },

    eventually: {
      [complete]: {
        withinMs: 1_000 * endMs,
        holds: (nodes) => nodes.at(-1)!.state.delivered.length === packets,
      },
    },
  });
  if (!durable) return protocol;
  return onDisk(protocol, (state, context) =>
    isFirst(context) ? sendCurrent({ ...state, queue: [], attempt: state.attempt + 1 }, context) : [state],
  );
};
