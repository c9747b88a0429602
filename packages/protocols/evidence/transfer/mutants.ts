/** Transfers with one rule broken, and the property that each mutant violates. */
import { defineProtocol, type Effect, effects } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import type { Mutant } from "../../src/shared/mutant.ts";
import { faithful, fileTransfer } from "../../src/transfer/file-transfer.ts";
import {
  complete,
  hops,
  intact,
  type Message as HopMessage,
  type Options as HopOptions,
} from "../../src/transfer/hops.ts";
import { hopsOptions } from "../../src/transfer/option-rules.ts";
import {
  alternatingBit,
  everything,
  inOrder,
  type Options,
  stopAndWait,
} from "../../src/transfer/stop-and-wait.ts";
import {
  kept,
  type Message as QueueMessage,
  once,
  type Work,
  workQueue,
} from "../../src/transfer/work-queue.ts";

export function stopAndWaitMutants(
  options: Partial<Options> = {},
): Readonly<Record<string, Mutant<ReturnType<typeof stopAndWait>>>> {
  const sound = stopAndWait(options);
  const { onMessage } = sound;
  const mutant = (killedBy: string, changed: Partial<typeof onMessage>) => ({
    protocol: defineProtocol({ ...sound, onMessage: { ...onMessage, ...changed } }),
    killedBy,
  });
  return {
    "the receiver takes whatever comes": mutant(inOrder, {
      Packet: (state, { number, item }, context) => {
        const [, acknowledgement] = onMessage.Packet(state, { type: "Packet", number, item }, context);
        const taken = { ...state, next: state.next + 1, delivered: [...state.delivered, item] };
        return [taken, acknowledgement!];
      },
    }),
    "any acknowledgement is taken for the right one": mutant(
      "the sender goes on when an item has arrived, and not before",
      {
        Acknowledgement: (state, message, context) =>
          onMessage.Acknowledgement(
            state,
            { ...message, number: options.modulo ? state.next % options.modulo : state.next },
            context,
          ),
      },
    ),
    "what came before is not acknowledged again": mutant(everything, {
      Packet: (state, message, context) => {
        const [after, ...rest] = onMessage.Packet(state, message, context);
        return after === state ? [state] : [after, ...rest];
      },
    }),
  };
}

/** Routers that acknowledge a packet and then lose it, as with full memory, a crash or a bug. */
export function forgetfulRouters(options: Partial<HopOptions> = {}): ReturnType<typeof hops> {
  const sound = hops(checkedOptions("forgetfulRouters", options, hopsOptions));
  const { send } = effects<HopMessage>();
  return defineProtocol({
    ...sound,
    onChoice: {
      receipt: (state, receipt, context) => {
        const { fate, packet, from } = receipt;
        return fate === "lost"
          ? [state, send(from, { type: "HopAcknowledgement", packet })]
          : sound.onChoice!["receipt"]!(state, receipt as never, context);
      },
    } as NonNullable<typeof sound.onChoice>,
  });
}

export const hopMutants = (
  options: Partial<HopOptions> = {},
): Readonly<Record<string, Mutant<ReturnType<typeof hops>>>> => ({
  "only links check": {
    protocol: hops({ ...options, endToEnd: false, hopRetries: true }),
    killedBy: intact,
  },
  "a router acknowledges what it then loses, and only hops retry": {
    protocol: forgetfulRouters({ ...options, endToEnd: false, hopRetries: true }),
    killedBy: complete,
  },
  "nobody retries": {
    protocol: hops({ ...options, endToEnd: false, hopRetries: false }),
    killedBy: complete,
  },
});

export const fileTransferMutants = (): Readonly<Record<string, Mutant<ReturnType<typeof fileTransfer>>>> => ({
  "every layer checks, and the ends do not": {
    protocol: fileTransfer({ checks: ["disk", "link", "transport"] }),
    killedBy: faithful,
  },
});

/** Transfers that survive crashes and repeated messages, with one rule broken. */
export function crashMutants() {
  const bit = alternatingBit({ items: 2, durable: true });
  const file = fileTransfer({ faults: { memory: 0.1 }, againMs: 100 });
  const { File, Written } = file.onMessage;
  const unsaved = <State, E extends Effect>([state, ...asked]: readonly [State, ...E[]]) =>
    [state, ...asked.filter(({ type }) => type !== "sync")] as const;
  return {
    "the receiver acknowledges an item that is not on disk yet": {
      protocol: defineProtocol({
        ...bit,
        onMessage: { ...bit.onMessage, Packet: (...given) => unsaved(bit.onMessage.Packet(...given)) },
      }),
      killedBy: "the sender goes on when an item has arrived, and not before",
    },
    "the last node reports a file that is not on disk yet": {
      protocol: defineProtocol({
        ...file,
        onMessage: { ...file.onMessage, File: (...given) => unsaved(File(...given)) },
      }),
      killedBy: faithful,
    },
    "the last node replaces a copy within an attempt": {
      protocol: defineProtocol({
        ...file,
        onMessage: {
          ...file.onMessage,
          File: (state, message, context) =>
            File(message.attempt === state.attempt ? { ...state, copy: null } : state, message, context),
        },
      }),
      killedBy: faithful,
    },
    "the report of an earlier attempt counts": {
      protocol: defineProtocol({
        ...file,
        onMessage: {
          ...file.onMessage,
          Written: (state, message, context) =>
            Written(state, { ...message, attempt: state.attempt! }, context),
        },
      }),
      killedBy: faithful,
    },
  };
}

export function workQueueMutants(): Readonly<Record<string, Mutant<ReturnType<typeof workQueue>>>> {
  const { send, sync } = effects<QueueMessage, "again">();
  const mutant = (killedBy: string, work: Work) => ({ protocol: workQueue(work), killedBy });
  return {
    "counts whatever comes": mutant(once, ({ count, done }, { id }, queue) => [
      { count: count + 1, done },
      sync(),
      send(queue, { type: "Done", id }),
    ]),
    "answers before it saves": mutant(kept, (worker, { id }, queue) => {
      const isNew = !worker.done.includes(id);
      const after = isNew ? { count: worker.count + 1, done: [...worker.done, id] } : worker;
      return [after, send(queue, { type: "Done", id }), sync()];
    }),
    "answers at once what it has counted and not yet saved": mutant(kept, (worker, { id }, queue) => {
      const done = send(queue, { type: "Done", id });
      if (worker.done.includes(id)) return [worker, done];
      return [{ count: worker.count + 1, done: [...worker.done, id] }, sync(), done];
    }),
  };
}
