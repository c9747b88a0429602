/**
 * A look-aside cache with leases: Nishtala et al., "Scaling Memcache at Facebook", NSDI 2013, sections 2 and 3.2.1.
 * The nodes are "cache", "db", and web servers with any other names.
 *
 * Departure: the paper issues one token per key every 10 seconds; here a delete or a set ends this interval early.
 * Left out: more than one key, eviction, stale values, deletes from the commit log, replicas, crashes and retransmission.
 */
import { defineProtocol, effects } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { noCrashes, noDuplicates, noLiars } from "../shared/assumptions.ts";
import { defaults, type Message, type Options, type State, type Timer } from "./messages.ts";
import { lookAsideOptions } from "./option-rules.ts";
import { label, view } from "./view.ts";

const { send, setTimer, cancelTimer } = effects<Message, Timer>();
const get = send("cache", { type: "Get" });
const empty: State = { value: null, issued: 0, revoked: 0, queries: [], writing: 0, waiting: 0 };

export const freshness = "the cache is fresh once all writes have finished";

/**
 * Web servers that read through a cache, fill it after a miss, and invalidate it after a write.
 *
 * @example
 * const _script = [{ at: "web", atMs: 0 }, { at: "web", atMs: 100 }];
 * simulate(lookAside({ script: _script }), {
 *   nodes: ["cache", "web", "db"],
 *   model: systemModel({ timing: synchronous({ deltaMs: 15 }) }),
 * });
 */
export function lookAside(options: Partial<Options> = {}) {
  const { script, isWarm, onWrite, leases, leaseMs, retryMs, ttlMs, queryMs, connections, deletesOnError } = {
    ...defaults,
    ...checkedOptions("lookAside", options, lookAsideOptions),
  };
  const deletesFirst = onWrite === "delete, then update";
  const expiry = ttlMs === null ? [] : [setTimer("expire", { afterMs: ttlMs })];
  const finished = (state: State) => ({ ...state, writing: state.writing - 1 });
  /** Each change of the cached value revokes all tokens. */
  const store = (state: State, value: number | null) =>
    [
      { ...state, value, revoked: state.issued },
      cancelTimer("lease"),
      ...(value === null ? [] : expiry),
    ] as const;

  return defineProtocol<State, Message, Timer>({
    name: "look-aside cache",
    init({ self }) {
      if (self === "db") return [{ ...empty, value: 10 }];
      if (self === "cache") return store(empty, isWarm ? 10 : null);
      return [
        empty,
        ...script.flatMap(({ at, atMs }, line) =>
          at === self ? [setTimer("request", { afterMs: atMs }, String(line))] : [],
        ),
      ];
    },

    onMessage: {
      // The cache.
      Get(state, _, { from }) {
        if (state.value !== null) return [state, send(from, { type: "Hit", value: state.value })];
        const isExclusive = leases === "one at a time";
        if (isExclusive && state.issued > state.revoked) return [state, send(from, { type: "Wait" })];
        const token = state.issued + 1;
        const timeout = isExclusive ? [setTimer("lease", { afterMs: leaseMs })] : [];
        return [{ ...state, issued: token }, send(from, { type: "Miss", token }), ...timeout];
      },
      Set: (state, { value, token }) =>
        leases === "none" || token > state.revoked ? store(state, value) : [state],
      Replace: (state, { write }, { from }) => [...store(state, write), send(from, { type: "Done", write })],
      Delete: (state, { write }, { from }) =>
        write === null ? store(state, null) : [...store(state, null), send(from, { type: "Done", write })],

      // The database.
      Query(state, { token }, { from }) {
        if (state.queries.length >= connections) return [state, send(from, { type: "Busy" })];
        const queries = [...state.queries, { from, token, value: state.value! }];
        return [{ ...state, queries }, setTimer("query", { afterMs: queryMs }, String(token))];
      },
      Update: (state, { write }, { from }) => [
        { ...state, value: write },
        send(from, { type: "Committed", write }),
      ],

      // A web server.
      Hit: (state, { value }) => [{ ...state, value }],
      Miss: (state, { token }) => [state, send("db", { type: "Query", token })],
      Row: (state, { value, token }) => [{ ...state, value }, send("cache", { type: "Set", value, token })],
      Wait: (state) => [
        { ...state, waiting: state.waiting + 1 },
        ...(state.waiting === 0 ? [setTimer("retry", { afterMs: retryMs })] : []),
      ],
      Busy: (state) => (deletesOnError ? [state, send("cache", { type: "Delete", write: null })] : [state]),
      Committed(state, { write }) {
        if (deletesFirst) return [finished(state)];
        return [
          state,
          send("cache", { type: onWrite === "update, then delete" ? "Delete" : "Replace", write }),
        ];
      },
      Done: (state, { write }) =>
        deletesFirst ? [state, send("db", { type: "Update", write })] : [finished(state)],
    },

    onTimer: {
      request(state, { key }) {
        const { write } = script[Number(key)]!;
        if (write === undefined) return [state, get];
        const first = deletesFirst
          ? send("cache", { type: "Delete", write })
          : send("db", { type: "Update", write });
        return [{ ...state, writing: state.writing + 1 }, first];
      },
      retry: (state) => [{ ...state, waiting: 0 }, ...Array.from({ length: state.waiting }, () => get)],
      query(state) {
        // All queries take equally long, so the oldest one is done.
        const { from, value, token } = state.queries[0]!;
        return [{ ...state, queries: state.queries.slice(1) }, send(from, { type: "Row", value, token })];
      },
      lease: (state) => [{ ...state, revoked: state.issued }],
      expire: (state) => [{ ...state, value: null }],
    },

    view: (state, { self }) => view(state, self),
    label: (message) => label(message, leases !== "none"),
    assumes: { ...noLiars, ...noCrashes, ...noDuplicates },
    always: {
      [freshness](nodes) {
        const [cached, stored] = ["cache", "db"].map(
          (name) => nodes.find(({ id }) => id === name)?.state.value ?? null,
        );
        return (
          cached === null ||
          stored === null ||
          cached === stored ||
          nodes.some(({ state }) => state.writing > 0)
        );
      },
    },
    sometimes: {
      "the cache holds a value": (nodes) =>
        nodes.some(({ id, state }) => id === "cache" && state.value !== null),
    },
  });
}
