/**
 * Reliable broadcast with crashes, in an asynchronous system: either all correct nodes deliver a message or none does, even if
 * the sender crashes while it sends. A node that gets the message forwards it before delivering it. Hadzilacos & Toueg, "A
 * modular approach to fault-tolerant broadcasts and related problems", Cornell TR 94-1425, 1994. No majority is needed: any
 * number of nodes may crash. A node that crashes may have delivered a message that no other node delivers (agreement is not
 * uniform).
 * Left out: more than one message, and so its sequence number; links that lose messages, and nodes that restart.
 */
import { defineProtocol, effects, type NodeId, type NodeView } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { crashesOnly, noLoss } from "../shared/assumptions.ts";

export type Message = { readonly type: "Message"; readonly value: number };

export type State = {
  readonly delivered: readonly number[]; //     the delivered values, in order
  readonly hasToldAll: boolean; //              whether it has sent or forwarded the message to all
  readonly heardFrom: readonly NodeId[]; //     the nodes that sent it the message, sorted
};

export type Options = { readonly sender?: NodeId; readonly value?: number };

const { broadcast } = effects<Message>();

type Nodes = readonly NodeView<State>[];
const living = (nodes: Nodes): Nodes => nodes.filter(({ up }) => up);

/** Whether every message between nodes that are up has arrived. */
const isQuiet = (nodes: Nodes): boolean =>
  living(nodes).every(
    ({ id, state }) =>
      !state.hasToldAll || living(nodes).every((node) => node.id === id || node.state.heardFrom.includes(id)),
  );

export const agreement =
  "agreement: once all that the living have sent has arrived, all of them have delivered the message or none has";
export const validity = "validity: if the sender stays up, all nodes that stay up deliver its message";
export const integrity = "integrity: a message is delivered once at most, and only if it was sent";

/**
 * Reliable broadcast for crashes: every node passes the message on when it first gets it.
 *
 * @example
 * simulate(reliableBroadcast(), {
 *   nodes: 3,
 *   model: systemModel({ timing: asynchronous() }),
 * });
 */
export const reliableBroadcast = (options: Options = {}) => {
  const { sender = "A", value = 7 } = checkedOptions("reliableBroadcast", options, {
    sender: "text",
    value: "any",
  });
  return defineProtocol<State, Message>({
    name: "reliable broadcast",
    view: ({ delivered }) => ({ role: delivered.length > 0 ? "has delivered" : null }),
    assumes: { ...crashesOnly, ...noLoss },

    init: ({ self, peers }) =>
      self === sender
        ? [
            { delivered: [value], hasToldAll: true, heardFrom: [] },
            ...broadcast(peers, { type: "Message", value }),
          ]
        : [{ delivered: [], hasToldAll: false, heardFrom: [] }],

    onMessage: {
      Message(state, message, { from, peers }) {
        const heardFrom = [...state.heardFrom, from].sort();
        if (state.delivered.includes(message.value)) return [{ ...state, heardFrom }];
        const delivered = [...state.delivered, message.value];
        return [{ delivered, hasToldAll: true, heardFrom }, ...broadcast(peers, message)];
      },
    },

    onTimer: {},

    always: {
      [agreement]: (nodes) =>
        !isQuiet(nodes) || new Set(living(nodes).map(({ state }) => state.delivered.length > 0)).size <= 1,
      [integrity]: (nodes) =>
        nodes.every(({ state: { delivered } }) => delivered.length === 0 || delivered.join() === `${value}`),
    },

    eventually: {
      [validity]: {
        withinMs: 24 * 3_600_000, // a day: by default the model delivers every message within an hour
        holds: (nodes) =>
          nodes.some(({ id, up }) => id === sender && !up) ||
          living(nodes).every(({ state }) => state.delivered.length > 0),
      },
    },

    sometimes: {
      "the sender has crashed, and some have delivered and others not yet": (nodes) =>
        nodes.some(({ id, up }) => id === sender && !up) &&
        new Set(living(nodes).map(({ state }) => state.delivered.length)).size > 1,
    },
  });
};
