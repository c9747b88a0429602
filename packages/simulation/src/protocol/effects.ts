import { refuseExtraOptions } from "../values/options.ts";
import type { Delay } from "./delay.ts";
import type { NodeId } from "./protocol.ts";

/** A handler's request to the kernel. Effects are data, and the kernel carries them out in order. */
export type Effect<Message = unknown, Timer extends string = string> =
  | { readonly type: "send"; readonly to: NodeId; readonly message: Message }
  | { readonly type: "setTimer"; readonly timer: Timer; readonly delay: Delay; readonly key: string }
  | { readonly type: "cancelTimer"; readonly timer: Timer; readonly key: string }
  | {
      readonly type: "choose";
      readonly choice: string;
      readonly values: readonly unknown[];
      readonly weights: readonly number[] | null;
    }
  | { readonly type: "sync" }
  | { readonly type: "reply"; readonly id: string; readonly result: unknown }
  | {
      readonly type: "refuse";
      readonly id: string;
      readonly error: unknown;
      /** The status of an async service. @internal */
      readonly status?: number;
    }
  | { readonly type: "invoke"; readonly id: string; readonly operation: unknown }
  | { readonly type: "complete"; readonly id: string; readonly outcome: Outcome; readonly result: unknown };

/**
 * How an operation ended, as far as its client knows: it happened, it did not happen, or it may have happened or may
 * still happen.
 */
export type Outcome = "ok" | "fail" | "info";

/** Functions that build effects, typed for a protocol's messages and timers. */
export type Effects<Message, Timer extends string> = {
  /** Sends one message to one node. A message to the node itself also goes through the network. */
  send(to: NodeId, message: Message): Effect<Message, Timer>;
  /** Sends one message to several nodes, in order. */
  broadcast(to: readonly NodeId[], message: Message): Effect<Message, Timer>[];
  /**
   * Fires once, after the delay on the node's own clock. Setting a timer again replaces it. The key distinguishes
   * timers with the same name. A crash clears them all.
   */
  setTimer(timer: Timer, delay: Delay, key?: string): Effect<Message, Timer>;
  /** Stops a timer. Canceling a timer that is not set does nothing. */
  cancelTimer(timer: Timer, key?: string): Effect<Message, Timer>;
  /**
   * Picks one of the values and passes it to `onChoice[choice]` within the same step. The simulator draws at random, by
   * the weights if there are any; a checker tries every value.
   */
  choose(choice: string, values: readonly unknown[], weights?: readonly number[]): Effect<Message, Timer>;
  /** Writes what `durable` returns for this step's state to disk. The effects after this one wait until it is there. */
  sync(): Effect<Message, Timer>;
  /** Sends a client the result of its request. */
  reply(id: string, result: unknown): Effect<Message, Timer>;
  /** Tells a client that its request did not happen and never will. */
  refuse(id: string, error: unknown): Effect<Message, Timer>;
  /**
   * Tells a client "not the leader". The standard clients keep the operation open and ask `leader`, or the next node if it
   * is null. Other clients receive a refusal with the result `{ redirectTo: leader }`.
   */
  redirect(id: string, leader?: NodeId | null): Effect<Message, Timer>;
  /** For clients: starts an operation and adds it to the history. */
  invoke(id: string, operation: unknown): Effect<Message, Timer>;
  /** For clients: ends an operation. */
  complete(id: string, outcome: Outcome, result: unknown): Effect<Message, Timer>;
};

/**
 * The functions that make a protocol's effects, typed for its messages and timers. `Effects` describes each of them.
 *
 * @example
 * const { broadcast, setTimer } = effects<{ type: "Beat" }, "beat">();
 * const nextBeat = setTimer("beat", { afterMs: 100 });
 *
 * const beating = defineProtocol<number, { type: "Beat" }, "beat">({
 *   name: "heartbeats",
 *   init: ({ self }) => (self === "A" ? [0, nextBeat] : [0]),
 *   onMessage: { Beat: (heard) => [heard + 1] },
 *   onTimer: { beat: (heard, { peers }) => [heard, ...broadcast(peers, { type: "Beat" }), nextBeat] },
 * });
 * simulate(beating, { nodes: 3, model: systemModel({ timing: asynchronous() }), until: { timeMs: 350 } });
 */
export function effects<Message, Timer extends string = never>(): Effects<Message, Timer> {
  return {
    send(to, message, extra?: unknown) {
      if (extra !== undefined) refuseExtraOptions("send", extra, sendLater);
      return { type: "send", to, message };
    },
    broadcast(to, message, extra?: unknown) {
      if (extra !== undefined) refuseExtraOptions("broadcast", extra, sendLater);
      return to.map((node) => ({ type: "send", to: node, message }));
    },
    setTimer: (timer, delay, key = "") => ({ type: "setTimer", timer, delay, key }),
    cancelTimer: (timer, key = "") => ({ type: "cancelTimer", timer, key }),
    choose: (choice, values, weights) => ({ type: "choose", choice, values, weights: weights ?? null }),
    sync: () => ({ type: "sync" }),
    reply: (id, result) => ({ type: "reply", id, result }),
    refuse: (id, error) => ({ type: "refuse", id, error }),
    redirect: (id, leader = null) => ({ type: "refuse", id, error: { redirectTo: leader } }),
    invoke: (id, operation) => ({ type: "invoke", id, operation }),
    complete: (id, outcome, result) => ({ type: "complete", id, outcome, result }),
  };
}

const sendLater = "the model decides when a message arrives, and a timer can send it later";
