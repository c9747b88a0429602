import { defineProtocol } from "./define-protocol.ts";
import type { Protocol, Tagged } from "./protocol.ts";

type Handlers = "onMessage" | "onTimer";

/**
 * Like `defineProtocol`, for one of several programs that share their types of messages, such as a server and its client.
 * A role needs handlers only for the messages that it receives and the timers that it sets.
 *
 * @example
 * const _greeter = defineRole<null, { type: "Hi" }>({
 *   name: "greeter",
 *   init: () => [null, effects<{ type: "Hi" }>().send("B", { type: "Hi" })],
 * });
 * const _listener = defineRole<number, { type: "Hi" }>({ name: "listener", init: () => [0], onMessage: { Hi: (n) => [n + 1] } });
 * simulate(_greeter, { nodes: 2, versions: { B: _listener }, model: systemModel({ timing: asynchronous() }) });
 */
export const defineRole = <State, Message extends Tagged = never, Timer extends string = never>(
  role: Omit<Protocol<State, Message, Timer>, Handlers> & {
    readonly [Group in Handlers]?: Partial<Protocol<State, Message, Timer>[Group]>;
  },
): Protocol<State, Message, Timer> =>
  defineProtocol({ onMessage: {}, onTimer: {}, ...role } as Protocol<State, Message, Timer>);
