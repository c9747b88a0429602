/** Applications that use the student's client, one operation at a time. */
import { cleverClients, type Context, type Effect, effects, Mistake } from "lightcone/simulation";
import type { Operation } from "../supplied/cluster.ts";
import { addressed, type Role, roleContext, type Step, stepOf, wrapAll } from "./roles.ts";

/** An operation begins at `atMs`, or as soon as the one before it has ended. */
export type Scripts = Record<string, readonly { atMs: number; operation: Operation }[]>;
type State = { state: unknown; begun: number; open: string | null };

const { setTimer, invoke, complete } = effects<never, "next operation">();

export function applications(client: Role, scripts: Scripts) {
  function schedule(begun: number, { self, clock }: Context): Effect[] {
    const line = scripts[self]![begun];
    return line ? [setTimer("next operation", { afterMs: Math.max(1, line.atMs - clock) })] : [];
  }

  function after({ begun, open }: Omit<State, "state">, result: unknown, context: Context): Step<State> {
    const [state, ...wanted] = stepOf("client", result);
    const next = { state, begun, open };
    const carriedOut = wanted.flatMap((effect) => {
      if (effect?.type === "send" && effect.to in scripts)
        throw new Mistake("A client can reach only the groups and the controller.");
      if (effect?.type !== "reply") return addressed("client", effect, context);
      if (effect.id !== next.open) return []; // a second reply does no harm
      next.open = null;
      return [complete(effect.id, "ok", effect.result ?? null), ...schedule(begun, context)];
    });
    return [next, ...carriedOut];
  }

  function begin({ state, begun }: State, context: Context): Step<State> {
    if (!client.onRequest) throw new Mistake("The client needs a handler onRequest.");
    const request = {
      id: `${context.self}-${begun + 1}`,
      operation: scripts[context.self]![begun]!.operation,
    };
    const result = client.onRequest(state, request, { ...roleContext(context), client: context.self });
    const [next, ...others] = after({ begun: begun + 1, open: request.id }, result, context);
    return [next, invoke(request.id, request.operation), ...others];
  }

  const wrapped = (handlers: object) =>
    wrapAll<State>(handlers, (before, context, call) =>
      after(before, call(before.state, roleContext(context)), context),
    );
  const protocol = {
    name: "client",
    init: (context: Context) => [
      ...after({ begun: 0, open: null }, client.init(context), context),
      ...schedule(0, context),
    ],
    onMessage: wrapped(client.onMessage),
    onTimer: { ...wrapped(client.onTimer), "next operation": begin },
  };
  return cleverClients({ clients: Object.keys(scripts), protocol });
}
