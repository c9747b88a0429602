/**
 * A client of Spanner, which drives its own transactions (§4.2.1): it reads from the leaders, buffers its writes, and then sends
 * each group its part. Reads without locks (§4.2.2) go to any replica.
 */
import {
  cleverClients,
  type Context,
  type Delay,
  effects,
  type MessageContext,
  type NodeId,
  type Step as StepOf,
  type Workload,
} from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { groupAt, replicasOf } from "./group.ts";
import { spannerOptions, transactionsOptions } from "./option-rules.ts";
import {
  type Group,
  type Key,
  type Message,
  type Of,
  type Options,
  standard,
  type Transaction,
  type Values,
} from "./state.ts";

export type Operation =
  /** Reads and writes at one timestamp. `adds` reads the old values and writes the sums. */
  | {
      readonly f: "transaction";
      readonly reads?: readonly Key[];
      readonly writes?: Values;
      readonly adds?: Readonly<Record<Key, number>>;
    }
  /** Reads the current values, or those of `agoMs` milliseconds ago. */
  | { readonly f: "read"; readonly keys: readonly Key[]; readonly agoMs?: number };

/** The values that were read, and the timestamp of the whole operation. */
export type Result = { readonly atMs: number; readonly values: Values };

type Doing = {
  readonly id: string;
  readonly operation: Operation;
  readonly age: number;
  readonly attempt: number; //                from 1; each attempt is a new transaction
  readonly phase: "reading" | "committing";
  readonly values: Values;
  readonly missing: readonly Group[]; //      groups whose values have not arrived
  readonly readMs: Readonly<Record<Group, number>>; // the timestamps of the locked reads, by group
  readonly atMs: number; //                   the time of a read without locks
};
type State = {
  readonly begun: number;
  readonly doing: Doing | null;
  readonly leaders: readonly NodeId[]; //     of each group, as far as the client knows
};
type Timer = "next" | "again" | "patience";
type Step = StepOf<State, Message, Timer>;
type Source = Operation | ((n: number, client: NodeId) => Operation);

const { send, setTimer, cancelTimer, choose, invoke, complete } = effects<Message, Timer>();

export type Clients = {
  readonly clients: number | readonly NodeId[];
  readonly operations: number;
  /** Each operation is a random one of these. */
  readonly mix: readonly Source[];
  readonly think?: Delay;
  readonly patienceMs?: number;
};

export const readsOf = (operation: Operation): readonly Key[] =>
  operation.f === "read"
    ? operation.keys
    : [...new Set([...(operation.reads ?? []), ...Object.keys(operation.adds ?? {})])].sort();

export const writesOf = (operation: Operation, values: Values): Values =>
  operation.f === "read"
    ? {}
    : {
        ...operation.writes,
        ...Object.fromEntries(
          Object.entries(operation.adds ?? {}).map(([key, sum]) => [key, Number(values[key] ?? 0) + sum]),
        ),
      };

const pick = (values: Values, keys: readonly Key[]): Values =>
  Object.fromEntries(keys.filter((key) => key in values).map((key) => [key, values[key]]));

/**
 * A workload for `spanner(options)`.
 *
 * @example
 * const workload = transactions({ clients: 2, operations: 2, mix: [{ f: "transaction", adds: { x: 1 } }] });
 * const model = systemModel({ timing: synchronous({ deltaMs: 5 }), clocks: perfectClocks });
 * simulate(spanner(), { nodes: 6, model, workload, until: { timeMs: 1_000 } }).history;
 */
export function transactions(
  options: Clients,
  layout: Pick<Options, "groups" | "groupOf"> = standard,
): Workload {
  const { groups, groupOf } = checkedOptions("transactions", layout, spannerOptions);
  const {
    clients,
    operations,
    mix,
    think = { betweenMs: [0, 20] },
    patienceMs = 2_000,
  } = checkedOptions("transactions", options, transactionsOptions, ["operations", "mix"]);
  const placeOf = (key: Key) => groupOf(key, groups);
  const groupsOf = (keys: readonly Key[]) => [...new Set(keys.map(placeOf))].sort();
  const inGroup = (keys: readonly Key[], group: Group) => keys.filter((key) => placeOf(key) === group);
  const next = setTimer("next", think);

  const end = (state: State, { id, values }: Doing, atMs: number): Step => [
    { ...state, doing: null },
    complete(id, "ok", { atMs, values } satisfies Result),
    cancelTimer("patience"),
    ...(state.begun < operations ? [next] : []),
  ];

  const transactionOf = ({ id, attempt, age }: Doing, { self }: Context): Transaction => ({
    id: `${id}.${attempt}`,
    client: self,
    age,
  });

  /** Reads from all groups that have keys to read. */
  function read(state: State, doing: Doing, context: Context): Step {
    const missing = groupsOf(readsOf(doing.operation));
    const reading = { ...doing, phase: "reading", values: {}, missing, readMs: {} } as const;
    if (missing.length === 0) return commit(state, doing, context);
    return (doing.operation.f === "read" ? readWithoutLocks : lock)(state, reading, context);
  }

  /**
   * Asks leaders to lock and read the keys. The client repeats this as a keepalive, so that they do not assume that it has given
   * up (§4.2.1).
   */
  function lock(state: State, doing: Doing, context: Context): Step {
    const transaction = transactionOf(doing, context);
    const keys = readsOf(doing.operation);
    return [
      { ...state, doing },
      setTimer("patience", { afterMs: patienceMs }),
      ...groupsOf(keys).map((group) =>
        send(state.leaders[group]!, { type: "Read", transaction, keys: inGroup(keys, group) }),
      ),
    ];
  }

  /** Asks a replica of each group that has not answered yet. Any replica will do; each attempt asks the next one. */
  function readWithoutLocks(state: State, doing: Doing, { cluster, self: client }: Context): Step {
    const { id, operation, atMs, attempt, missing } = doing;
    return [
      { ...state, doing },
      setTimer("patience", { afterMs: patienceMs }),
      ...missing.map((group) => {
        const replicas = replicasOf(group, cluster, groups);
        const keys = inGroup(readsOf(operation), group);
        const asks = { type: "ReadAt", id: `${id}.${attempt}`, client, atMs, keys } as const;
        return send(replicas[(state.begun + attempt) % replicas.length]!, asks);
      }),
    ];
  }

  /** All groups with reads or writes take part, and the first one coordinates. */
  function commit(state: State, doing: Doing, context: Context): Step {
    const reads = readsOf(doing.operation);
    const writes = writesOf(doing.operation, doing.values);
    const [coordinator = 0, ...participants] = groupsOf([...reads, ...Object.keys(writes)]);
    return [
      { ...state, doing: { ...doing, phase: "committing" } },
      setTimer("patience", { afterMs: patienceMs }),
      ...[coordinator, ...participants].map((group) =>
        send(state.leaders[group]!, {
          type: "Commit",
          transaction: transactionOf(doing, context),
          reads: inGroup(reads, group),
          readMs: doing.readMs[group] ?? null,
          writes: pick(writes, inGroup(Object.keys(writes), group)),
          coordinator,
          coordinatorAt: state.leaders[coordinator]!,
          participants,
        }),
      ),
    ];
  }

  const groupsOfAll = (operation: Operation): readonly Group[] =>
    groupsOf([...readsOf(operation), ...Object.keys(writesOf(operation, {}))]);

  /** Releases the locks and tries again as a new transaction of the same age. */
  function startAgain(state: State, doing: Doing, context: Context): Step {
    const { id } = transactionOf(doing, context);
    return [
      { ...state, doing: { ...doing, attempt: doing.attempt + 1 } },
      setTimer("again", { betweenMs: [1, 20] }),
      cancelTimer("patience"),
      ...groupsOfAll(doing.operation).map((group) => send(state.leaders[group]!, { type: "Release", id })),
    ];
  }

  /** The next replica of each group, which may know the current leader. */
  const nextReplicas = ({ leaders }: State, { cluster }: Context): readonly NodeId[] =>
    leaders.map((leader, group) => {
      const replicas = replicasOf(group, cluster, groups);
      return replicas[(replicas.indexOf(leader) + 1) % replicas.length]!;
    });

  /**
   * The current operation, if the message belongs to it. For a read without locks any attempt counts, since all of them read at
   * the same time.
   */
  const operationOf = ({ doing }: State, id: string): Doing | null => {
    if (doing?.operation.f === "read") return id.startsWith(`${doing.id}.`) ? doing : null;
    return doing && id === `${doing.id}.${doing.attempt}` ? doing : null;
  };

  const protocol = {
    name: "client",

    init: ({ cluster }: Context): Step => [
      {
        begun: 0,
        doing: null,
        leaders: Array.from({ length: groups }, (_, i) => replicasOf(i, cluster, groups)[0]!),
      },
      ...(operations > 0 ? [next] : []),
    ],

    onTimer: {
      next: (state: State): Step => [state, choose("operation", [...mix.keys()])],
      again: (state: State, context: Context): Step =>
        state.doing ? read(state, state.doing, context) : [state],
      patience(state: State, context: Context): Step {
        const { doing } = state;
        if (!doing) return [state];
        if (doing.operation.f === "read")
          return readWithoutLocks(state, { ...doing, attempt: doing.attempt + 1 }, context);
        const turned = { ...state, leaders: nextReplicas(state, context) };
        return (doing.phase === "committing" ? commit : lock)(turned, doing, context);
      },
    },

    onChoice: {
      operation(state: State, which: number, context: Context): Step {
        const begun = state.begun + 1;
        const source = mix[which]!;
        const operation = typeof source === "function" ? source(begun, context.self) : source;
        const id = `${context.self}-${begun}`;
        const age = context.interval.latestMs; // s_read, for reads without locks (§4.2.2)
        const atMs = age - (operation.f === "read" ? (operation.agoMs ?? 0) : 0);
        const doing = {
          id,
          operation,
          age,
          atMs,
          attempt: 1,
          phase: "reading",
          values: {},
          missing: [],
          readMs: {},
        } as const;
        const [after, ...asked] = read({ ...state, begun }, doing, context);
        return [after, invoke(id, operation), ...asked];
      },
    },

    onMessage: {
      Values(state: State, { id, atMs, values }: Of<"Values">, context: MessageContext): Step {
        const before = operationOf(state, id);
        if (before?.phase !== "reading") return [state];
        const group = groupAt(context.from, context.cluster, groups);
        const missing = before.missing.filter((one) => one !== group);
        const doing = {
          ...before,
          missing,
          values: { ...before.values, ...values },
          readMs: { ...before.readMs, [group]: atMs },
        };
        if (doing.operation.f === "read")
          return missing.length > 0 ? [{ ...state, doing }] : end(state, doing, doing.atMs);
        const known = { ...state, doing, leaders: state.leaders.with(group, context.from) };
        return missing.length > 0 ? [known] : commit(known, doing, context);
      },

      /**
       * While it reads, the client starts again. Once it has asked for a commit, it repeats that request, so that the coordinator
       * learns of the lost locks.
       */
      Wounded(state: State, { id }: Of<"Wounded">, context: MessageContext): Step {
        const doing = operationOf(state, id);
        if (!doing) return [state];
        return doing.phase === "reading" ? startAgain(state, doing, context) : commit(state, doing, context);
      },

      Committed(state: State, { id, atMs }: Of<"Committed">): Step {
        const doing = operationOf(state, id);
        return doing ? end(state, doing, atMs) : [state];
      },

      Aborted(state: State, { id }: Of<"Aborted">, context: MessageContext): Step {
        const doing = operationOf(state, id);
        return doing ? startAgain(state, doing, context) : [state];
      },
    },
  };
  return cleverClients({ clients, protocol });
}
