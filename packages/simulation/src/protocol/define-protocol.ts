import { markIdentity } from "../values/identity.ts";
import { Mistake, requireOptions } from "../values/mistake.ts";
import { checkedOptions } from "../values/options.ts";
import { readPictureOptions } from "../views/picture-options.ts";
import type { AnyProtocol, Protocol, Tagged } from "./protocol.ts";

const functions = ["init", "onRequest", "durable", "onRestart", "view", "label"] as const;
const records = [
  "onMessage",
  "onTimer",
  "onChoice",
  "always",
  "sometimes",
  "onStep",
  "assumes",
  "explain",
] as const;
const parts = ["name", ...functions, ...records, "eventually", "monitors", "picture"];
const required: readonly string[] = ["init", "onMessage", "onTimer"];
const goalRules = { withinMs: "number", afterMs: "number", holds: "function" } as const;
const monitorRules = { init: "any", step: "function", holds: "function" } as const;

/**
 * Checks a protocol's shape and returns it with its type. To change one rule of a protocol, spread it:
 * `{ ...raft, onMessage: { ...raft.onMessage, RequestVote: mine } }`.
 * You may leave out `onMessage` and `onTimer`. The result always has both.
 * Throws a `Mistake` that names the part that is missing, misspelled or not a function.
 *
 * @example
 * type Token = { type: "Token"; hops: number };
 * const { send } = effects<Token>();
 *
 * // Two nodes pass a token back and forth. The state counts how often a node has had it.
 * const relay = defineProtocol<number, Token>({
 *   name: "relay",
 *   init: ({ self }) => (self === "A" ? [0, send("B", { type: "Token", hops: 1 })] : [0]),
 *   onMessage: {
 *     Token: (count, { hops }, { from }) =>
 *       hops < 4 ? [count + 1, send(from, { type: "Token", hops: hops + 1 })] : [count + 1],
 *   },
 *   always: { "no node gets the token three times": (nodes) => nodes.every(({ state }) => state < 3) },
 * });
 * simulate(relay, { nodes: 2, model: systemModel({ timing: synchronous({ deltaMs: 20 }) }) });
 */
export function defineProtocol<State, Message extends Tagged = never, Timer extends string = never>(
  protocol: Omit<Protocol<State, Message, Timer>, "onMessage" | "onTimer"> &
    Partial<Pick<Protocol<State, Message, Timer>, "onMessage" | "onTimer">>,
): Protocol<State, Message, Timer> {
  const complete = withHandlers(protocol);
  checkProtocol(complete as AnyProtocol);
  if (protocol.picture) readPictureOptions(protocol.picture, "picture");
  markIdentity(complete as AnyProtocol);
  return complete as Protocol<State, Message, Timer>;
}

/** Adds an empty `onMessage` or `onTimer` if one is missing. Every other value is returned as it is. */
function withHandlers(protocol: { readonly onMessage?: unknown; readonly onTimer?: unknown }): unknown {
  if (typeof protocol !== "object" || protocol === null) return protocol;
  if (protocol.onMessage !== undefined && protocol.onTimer !== undefined) return protocol;
  const { onMessage = {}, onTimer = {} } = protocol;
  return { ...protocol, onMessage, onTimer };
}

export function checkProtocol(protocol: AnyProtocol): void {
  if (typeof protocol !== "object" || protocol === null) {
    throw new Mistake(
      `A protocol is an object with handlers, not ${String(protocol)}: build it with defineProtocol({ ... }).`,
    );
  }
  checkedOptions("A protocol", protocol, parts);
  if (typeof protocol.name !== "string" || protocol.name === "")
    throw new Mistake("A protocol needs a name.");
  for (const part of functions) {
    if (protocol[part] === undefined && !required.includes(part)) continue;
    if (typeof protocol[part] !== "function")
      throw new Mistake(`The protocol "${protocol.name}" needs a function "${part}".`);
  }
  for (const part of records) {
    if (protocol[part] === undefined && !required.includes(part)) continue;
    if (typeof protocol[part] !== "object" || protocol[part] === null) {
      throw new Mistake(
        `The protocol "${protocol.name}" needs "${part}": an object with one function for each name, or {} if there is nothing to handle.`,
      );
    }
    for (const [name, handler] of Object.entries(protocol[part])) {
      if (typeof handler !== "function")
        throw new Mistake(`${part}["${name}"] of the protocol "${protocol.name}" is not a function.`);
    }
  }
  checkGoalsAndMonitors(protocol);
  if (protocol.onRestart && !protocol.durable) {
    throw new Mistake(
      `The protocol "${protocol.name}" has onRestart but not durable: add durable: (state) => ..., which returns the part of the state that the disk keeps.`,
    );
  }
  if (protocol.durable && !protocol.onRestart) {
    throw new Mistake(
      `The protocol "${protocol.name}" has durable but not onRestart: add onRestart: (durable, context) => ..., the first step of a node that comes back.`,
    );
  }
}

function checkGoalsAndMonitors({ eventually, monitors }: AnyProtocol): void {
  if (eventually) {
    requireOptions(eventually, ['"a sentence"'], "eventually");
    for (const name in eventually) {
      checkedOptions(`eventually["${name}"]`, eventually[name]!, goalRules, ["holds"]);
    }
  }
  if (monitors) {
    requireOptions(monitors, ['"a sentence"'], "monitors");
    for (const name in monitors)
      checkedOptions(`monitors["${name}"]`, monitors[name]!, monitorRules, ["step", "holds"]);
  }
}
