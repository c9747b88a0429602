/** Runs an application, the student's lock and the student's client together on one node, as layers that call each other. */
import {
  cleverClients,
  type Context,
  type Effect,
  effects,
  Mistake,
  type Protocol,
  type Workload,
} from "lightcone/simulation";
import { requireOperation } from "./operations.ts";

export type Role = Protocol<unknown, { type: string }, string>;
export type Answer = { server: Role; client: Role; lock: Role };

/** The operations of each application. Each one begins `afterMs` after the one before it has ended. */
export type Scripts = Record<string, readonly { afterMs: number; operation: object }[]>;

type Layer = "client" | "lock";
type Layers = { client: Role; lock?: Role };
/** `calls` counts the requests to each layer, and `open` has the id of the one that the layer has yet to answer. */
type State = Partial<Record<Layer, unknown>> & {
  calls: Partial<Record<Layer, number>>;
  open: Partial<Record<Layer, string | null>>;
};
type Step = [State, ...Effect[]];
type Node = { layers: Layers; scripts: Scripts; context: Context };
type Handler = (state: unknown, ...others: unknown[]) => unknown;

const { setTimer, invoke, complete } = effects<never, string>();
const nextOperation = "next operation";

export function applications(layers: Layers, scripts: Scripts): Workload {
  const names = Object.keys(layers) as Layer[];
  const handlersOf = (group: "onMessage" | "onTimer" | "onChoice", of: readonly Layer[]) =>
    Object.fromEntries(
      of.flatMap((layer) =>
        Object.entries(layers[layer]![group] ?? {}).map(([name, handler]) => [
          qualified(layer, name),
          (state: State, ...others: unknown[]) => {
            const node = { layers, scripts, context: others.at(-1) as Context };
            return carryOut(node, layer, state, (handler as Handler)(state[layer], ...others));
          },
        ]),
      ),
    );
  const protocol = {
    name: "client",
    init(context: Context) {
      const node = { layers, scripts, context };
      return names.reduce(
        (step, layer) => andThen(step, (state) => carryOut(node, layer, state, layers[layer]!.init(context))),
        waitForNext(node, { calls: {}, open: {} }),
      );
    },
    onMessage: { Reply: unexpectedReply, ...handlersOf("onMessage", ["client"]) },
    onChoice: handlersOf("onChoice", names),
    onTimer: {
      ...handlersOf("onTimer", names),
      [nextOperation](state: State, context: Context) {
        const node = { layers, scripts, context };
        return request(node, topOf(node), state, nextLine(node, state)!.operation);
      },
    },
  };
  return cleverClients({ clients: Object.keys(scripts), protocol });
}

function unexpectedReply(): never {
  throw new Mistake(
    'The client has no handler for "Reply". If the server used reply(...), let it use send(from, message) instead: in this lab, only the client and the lock reply.',
  );
}

/** Both layers may use the same name for a timer or a choice. */
const qualified = (layer: Layer, name: string) => (layer === "lock" ? `lock.${name}` : name);
const topOf = ({ layers }: Node): Layer => (layers.lock ? "lock" : "client");
const nextLine = (node: Node, { calls }: State) => node.scripts[node.context.self]![calls[topOf(node)] ?? 0];

function andThen([state, ...earlier]: Step, next: (state: State) => Step): Step {
  const [after, ...later] = next(state);
  return [after, ...earlier, ...later];
}

function waitForNext(node: Node, state: State): Step {
  const line = nextLine(node, state);
  return line ? [state, setTimer(nextOperation, { afterMs: line.afterMs })] : [state];
}

function request(node: Node, layer: Layer, before: State, operation: unknown): Step {
  const { onRequest } = node.layers[layer]!;
  if (!onRequest) throw new Mistake(`The ${layer} needs a handler onRequest.`);
  const { context } = node;
  const count = (before.calls[layer] ?? 0) + 1;
  const id = `${context.self}-${count}`;
  const state = {
    ...before,
    calls: { ...before.calls, [layer]: count },
    open: { ...before.open, [layer]: id },
  };
  const result = onRequest(state[layer], { id, operation }, { ...frozen(context), client: context.self });
  return andThen(layer === topOf(node) ? [state, invoke(id, operation)] : [state], () =>
    carryOut(node, layer, state, result),
  );
}

const frozen = (context: Context): Context => ({
  ...context,
  clock: context.clock,
  interval: context.interval,
});

function carryOut(node: Node, layer: Layer, before: State, result: unknown): Step {
  if (!Array.isArray(result) || result.length === 0)
    throw new Mistake(
      `A handler of the ${layer} returned ${JSON.stringify(result)}: return [state, ...effects].`,
    );
  const [own, ...wanted] = result as [unknown, ...Effect[]];
  return wanted.reduce<Step>(
    (step, effect) => andThen(step, (state) => perform(node, layer, state, effect)),
    [{ ...before, [layer]: own }],
  );
}

function perform(node: Node, layer: Layer, state: State, effect: Effect): Step {
  switch (effect?.type) {
    case "reply":
      return answered(node, layer, state, effect.id, effect.result ?? null);
    case "send":
      if (layer === "lock") return useStore(node, state, effect.to, effect.message);
      if (effect.to !== "S")
        throw new Mistake(`The client sent a message to ${effect.to}, but it can reach only the server "S".`);
      return [state, effect];
    case "setTimer":
    case "cancelTimer":
      return [state, { ...effect, timer: qualified(layer, effect.timer) }];
    case "choose":
      return [state, { ...effect, choice: qualified(layer, effect.choice) }];
    case "refuse":
    case "invoke":
    case "complete":
      throw new Mistake(
        `The ${layer} cannot use ${effect.type}: every operation must end with reply(id, result).`,
      );
    case "sync":
      throw new Mistake(`The ${layer} cannot use sync: only the server has a disk.`);
    default:
      return [state, effect]; // the simulator explains that this is not an effect
  }
}

function useStore(node: Node, state: State, to: string, message: unknown): Step {
  const { type, operation } = (message ?? {}) as { type?: string; operation?: unknown };
  if (to !== "store" || type !== "Use")
    throw new Mistake('The lock has only one way to communicate: send("store", { type: "Use", operation }).');
  if (state.open.client)
    throw new Mistake(
      "The lock began an operation on the store while another one was open: wait for its Result.",
    );
  requireOperation(operation);
  return request(node, "client", state, operation);
}

function answered(node: Node, layer: Layer, before: State, id: string, result: unknown): Step {
  if (!String(id).startsWith(`${node.context.self}-`))
    throw new Mistake(`The ${layer} replied to ${JSON.stringify(id)}: use the id that onRequest received.`);
  if (before.open[layer] !== id) return [before]; // a second reply does no harm
  const state = { ...before, open: { ...before.open, [layer]: null } };
  if (layer === topOf(node))
    return andThen([state, complete(id, "ok", result)], () => waitForNext(node, state));
  const handler = node.layers.lock!.onMessage["Result"] as Handler | undefined;
  if (!handler) throw new Mistake("The lock needs a handler onMessage.Result for the results of the store.");
  return carryOut(
    node,
    "lock",
    state,
    handler(state.lock, { type: "Result", result }, { ...frozen(node.context), from: "store" }),
  );
}
