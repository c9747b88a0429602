/**
 * Stop-and-wait: reliable transfer over a link that loses and duplicates packets. The sender repeats a numbered item until that
 * number is acknowledged. The receiver accepts an item if it has the expected number, and acknowledges every packet. If the link
 * keeps the order, one bit is enough for the number: the alternating bit protocol — Bartlett, Scantlebury & Wilkinson, "A note on
 * reliable full-duplex transmission over half-duplex links", CACM 12(5), 1969. If messages can overtake one another, an old one
 * can be mistaken for a new one.
 * The first node sends the items 1, 2, 3, ... to the second.
 * The ends survive crashes only if they keep their state on disk (`durable`).
 * Left out: several packets in flight (sliding windows), and connections.
 */
import { defineProtocol, effects, type NodeView } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { benignFaults, fifo } from "../shared/assumptions.ts";
import { onDisk, rememberingEnds } from "./on-disk.ts";
import { stopAndWaitOptions } from "./option-rules.ts";

export type Message =
  | { readonly type: "Packet"; readonly number: number; readonly item: number }
  | { readonly type: "Acknowledgement"; readonly number: number };

export type State = {
  readonly next: number; //                     the item that the sender is sending, or that the receiver expects
  readonly transmissions: number; //            packets sent so far
  readonly delivered: readonly number[]; //     items accepted by the receiver
};

export type Timer = "retransmit";

export type Options = {
  readonly items: number;
  /** How long the sender waits for an acknowledgement. If this is shorter than a round trip, it sends needless packets. */
  readonly timeoutMs: number;
  /** Packets carry the item's number modulo this value; Infinity: the whole number. */
  readonly modulo: number;
  /** Whether both ends write their state to disk before they send. Otherwise a crash makes them forget it. */
  readonly durable: boolean;
};

const { send, setTimer, cancelTimer } = effects<Message, Timer>();

type Nodes = readonly NodeView<State>[];
const sender = (nodes: Nodes): State => nodes[0]!.state;
const receiver = (nodes: Nodes): State => nodes[1]!.state;

export const inOrder = "what is delivered is what was sent: in order, each item once";
export const everything = "everything arrives, and the sender knows";

export const stopAndWait = (options: Partial<Options> = {}) => {
  const {
    items = 5,
    timeoutMs = 100,
    modulo = Infinity,
    durable = false,
  } = checkedOptions("stopAndWait", options, stopAndWaitOptions);
  const numberOf = (item: number) => (modulo === Infinity ? item : item % modulo);
  const transmit = (state: State, to: string) =>
    state.next > items
      ? ([state, cancelTimer("retransmit")] as const)
      : ([
          { ...state, transmissions: state.transmissions + 1 },
          send(to, { type: "Packet", number: numberOf(state.next), item: state.next }),
          setTimer("retransmit", { afterMs: timeoutMs }),
        ] as const);
  const isDone = (nodes: Nodes) => receiver(nodes).delivered.length === items && sender(nodes).next > items;

  const protocol = defineProtocol<State, Message, Timer>({
    name: modulo === 2 ? "alternating bit" : "stop-and-wait",
    view: ({ transmissions, delivered }, { self, cluster }) =>
      self === cluster[0]
        ? { "packets sent": transmissions }
        : { delivered: { queue: delivered.map((item) => `item ${item}`) } },
    label: (message) =>
      message.type === "Packet" ? `Item ${message.item} (#${message.number})` : `Ack #${message.number}`,
    assumes: { ...benignFaults, ...(modulo < Infinity && fifo) },

    init({ self, cluster }) {
      const state: State = { next: 1, transmissions: 0, delivered: [] };
      return self === cluster[0] ? transmit(state, cluster[1]!) : [state];
    },

    onTimer: {
      retransmit: (state, { peers }) => transmit(state, peers[0]!),
    },

    onMessage: {
      Packet(state, { number, item }, { from }) {
        const isNew = number === numberOf(state.next);
        const taken = { ...state, next: state.next + 1, delivered: [...state.delivered, item] };
        return [isNew ? taken : state, send(from, { type: "Acknowledgement", number })];
      },
      Acknowledgement(state, { number }, { from }) {
        const isMine = state.next <= items && number === numberOf(state.next);
        return isMine ? transmit({ ...state, next: state.next + 1 }, from) : [state];
      },
    },

    always: {
      [inOrder]: (nodes) => receiver(nodes).delivered.every((item, place) => item === place + 1),
      "the sender goes on when an item has arrived, and not before": (nodes) => {
        const ahead = receiver(nodes).next - sender(nodes).next;
        return ahead === 0 || ahead === 1;
      },
    },

    onStep: rememberingEnds,

    sometimes: {
      [everything]: isDone,
      "a packet was sent again": (nodes) => sender(nodes).transmissions > sender(nodes).next,
    },

    eventually: { [everything]: { withinMs: 1_000 * timeoutMs, holds: isDone } },
  });
  if (!durable) return protocol;
  return onDisk(protocol, (state, { self, cluster }) =>
    self === cluster[0] ? transmit(state, cluster[1]!) : [state],
  );
};

/**
 * Stop-and-wait with a number of one bit.
 *
 * @example
 * simulate(alternatingBit({ items: 3, timeoutMs: 50 }), {
 *   nodes: 2,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }), links: links({ loss: 0.3, fifo: true }) }),
 * });
 */
export const alternatingBit = (options: Partial<Omit<Options, "modulo">> = {}) =>
  stopAndWait({ ...checkedOptions("alternatingBit", options, stopAndWaitOptions), modulo: 2 });
