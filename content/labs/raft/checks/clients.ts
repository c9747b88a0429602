/** Clients that send the requests of a directed schedule. */
import { cleverClients, type Context, defineProtocol, effects, type Outcome } from "lightcone/simulation";

/** A client sends a request at `atMs`, or when its previous request has ended. */
export type Order = {
  readonly atMs: number;
  readonly to: string;
  readonly operation: unknown;
  /** The client sends the request once and waits this long. Null: it retries until it gets a result. */
  readonly giveUpMs: number | null;
};

type State = { readonly ended: number; readonly server: string | null };
type Message =
  | { type: "Request"; id: string; operation: unknown }
  | { type: "Reply"; id: string; outcome: Outcome; result: unknown };
type Timer = "next" | "patience";

const { send, setTimer, cancelTimer, invoke, complete } = effects<Message, Timer>();

export function clientsFor(
  orders: Readonly<Record<string, readonly Order[]>>,
  onResult?: (id: string) => void,
) {
  const idOf = ({ ended }: State, { self }: Context) => `${self}-${ended + 1}`;
  const orderOf = ({ ended }: State, { self }: Context) => orders[self]![ended]!;

  function rest(ended: number, { self, clock }: Context) {
    const next = orders[self]![ended];
    const timers = next ? [setTimer("next", { afterMs: Math.max(0, next.atMs - clock) })] : [];
    return [{ ended, server: null }, cancelTimer("patience"), ...timers] as const;
  }

  function ask(state: State, server: string, context: Context) {
    const { operation, giveUpMs } = orderOf(state, context);
    const request = send(server, { type: "Request", id: idOf(state, context), operation });
    return [{ ...state, server }, request, setTimer("patience", { afterMs: giveUpMs ?? 200 })] as const;
  }

  const end = (state: State, outcome: Outcome, result: unknown, context: Context) =>
    [...rest(state.ended + 1, context), complete(idOf(state, context), outcome, result)] as const;

  const protocol = defineProtocol<State, Message, Timer>({
    name: "client",
    init: (context) => rest(0, context),
    onTimer: {
      next(state, context) {
        const { to, operation } = orderOf(state, context);
        const [next, ...asking] = ask(state, to, context);
        return [next, invoke(idOf(state, context), operation), ...asking];
      },
      patience(state, context) {
        if (orderOf(state, context).giveUpMs !== null) return end(state, "info", null, context);
        const { cluster } = context;
        return ask(state, cluster[(cluster.indexOf(state.server!) + 1) % cluster.length]!, context);
      },
    },
    onMessage: {
      Request: (state) => [state],
      // Asking the servers in turn finds the leader too, so a redirect or a refusal changes nothing.
      Reply(state, { id, outcome, result }, context) {
        if (id !== idOf(state, context) || outcome !== "ok") return [state];
        onResult?.(id);
        return end(state, outcome, result, context);
      },
    },
  });
  return cleverClients({ clients: Object.keys(orders), protocol });
}
