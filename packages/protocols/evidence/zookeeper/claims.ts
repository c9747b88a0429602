/** Claims about stale reads, the costs of reads and writes, and the clients that a released lock wakes. */
import { checkLinearizability } from "@lightcone/checkers";
import {
  asynchronous,
  constant,
  executionOf,
  type HistoryEvent,
  links,
  simulate,
  systemModel,
} from "@lightcone/simulation";
import { asOne } from "../../src/zookeeper/client-history.ts";
import { sessions } from "../../src/zookeeper/client.ts";
import { lockAndCounter, locking, theHolder, theOneBefore, type WaitFor } from "../../src/zookeeper/lock.ts";
import type { Operation } from "../../src/zookeeper/operations.ts";
import { script } from "../../src/zookeeper/script.ts";
import { zookeeper } from "../../src/zookeeper/zookeeper.ts";
import { claim, type Claim, type Source } from "../claim.ts";
import { neverGoesBack } from "./client-history.ts";
import { deposed, lateServer } from "./runs.ts";
import { specification } from "./specification.ts";

const hunt: Source = {
  author: "Patrick Hunt, Mahadev Konar, Flavio P. Junqueira and Benjamin Reed",
  title: "ZooKeeper: Wait-free coordination for Internet-scale systems",
  venue: "USENIX ATC",
  year: 2010,
};

const latencyMs = 10;
const steady = systemModel({
  timing: asynchronous(),
  links: links({ latency: constant({ ms: latencyMs }), fifo: true }),
});

const isStale = (history: readonly HistoryEvent[]): boolean =>
  checkLinearizability(specification({ "/x": 0 }), asOne(history)).kind === "illegal";

/** Whether some run had a stale read, and whether in some run a client saw an older state than before. */
function count(seeds: number, run: (i: number) => readonly HistoryEvent[]) {
  const histories = Array.from({ length: seeds }, (_, i) => run(i));
  const stale = histories.filter(isStale).length;
  const backwards = histories.filter((history) => !neverGoesBack(history)).length;
  return {
    figures: {
      "a read is stale": { value: stale > 0 ? 1 : 0 },
      "a client goes back": { value: backwards > 0 ? 1 : 0 },
    },
    checked: `a stale read in ${stale} of ${seeds} seeds, 3 servers`,
  };
}

const requests: Readonly<Record<string, Operation>> = {
  read: { f: "get", path: "/x" },
  write: { f: "set", path: "/x", data: 1 },
  sync: { f: "sync" },
};

/** The message delays and messages between a request from a follower's client and its answer, on an idle network. */
function costOf(request: string, nodes: number) {
  const askedAtMs = 500;
  const run = simulate(zookeeper({ znodes: { "/x": 0 }, heartbeatMs: 400, patienceMs: 1_000 }), {
    nodes,
    model: steady,
    workload: sessions({
      clients: 1,
      timeoutMs: 3_000,
      startMs: 300,
      program: script({ operations: 1, think: { afterMs: 150 }, operation: () => requests[request]! }),
    }),
    until: { timeMs: askedAtMs + 150 },
  });
  const { envelopes, messages } = executionOf(run);
  const typeOf = ({ message }: (typeof envelopes)[number]) =>
    (messages[message] as { readonly type: string }).type;
  const [asked, answered] = ["Request", "Response"].map((type) =>
    envelopes.find((one) => typeOf(one) === type)!,
  );
  const between = ["Forward", "Propose", "Ack", "Commit"];
  const sent = envelopes.filter((one) => one.sentAt >= asked!.sentAt && between.includes(typeOf(one)));
  return {
    "message delays": {
      value: Math.floor((answered!.arrivesAt! - asked!.sentAt) / (1_000 * latencyMs)),
    },
    "messages between servers": { value: sent.length },
  };
}

const waits: Readonly<Record<string, WaitFor>> = { "the one before": theOneBefore, "the holder": theHolder };

export const claims: readonly Claim[] = [
  claim({
    id: "zookeeper.stale-reads",
    sentence:
      "A read may return an outdated value; after the model's sync, which asks a majority, it does not. With or without sync, no client ever sees an older state than before.",
    source: hunt,
    published: [
      { at: { reads: "at once" }, figures: { "a read is stale": 1, "a client goes back": 0 } },
      { at: { reads: "after a sync" }, figures: { "a read is stale": 0, "a client goes back": 0 } },
    ],
    tolerance: { grade: "G0" },
    defaults: { reads: "at once", seeds: 100, seed: 1 },
    compute: ({ reads, seeds, seed }) =>
      count(seeds, (i) => lateServer(reads === "after a sync", seed + i).history),
  }),

  claim({
    id: "zookeeper.deposed-leader",
    sentence:
      "If a sync commits nothing, a leader that does not know of its successor can answer it, and the read after it is stale. A sync that is a transaction prevents this.",
    source: hunt,
    published: [
      { at: { sync: "asks the leader" }, figures: { "a read is stale": 1 } },
      { at: { sync: "commits a transaction" }, figures: { "a read is stale": 0 } },
    ],
    tolerance: { grade: "G0" },
    defaults: { sync: "asks the leader", seeds: 20, seed: 1 },
    compute: ({ sync, seeds, seed }) =>
      count(seeds, (i) => deposed({ syncCommits: sync !== "asks the leader" }, seed + 10 * i).history),
  }),

  claim({
    id: "zookeeper.cost",
    sentence:
      "A read takes two message delays and no other server. For the client of a follower, a write takes six, and a sync takes six, too.",
    source: hunt,
    published: [3, 5].flatMap((nodes) => {
      const all = { "message delays": 6, "messages between servers": 1 + 3 * (nodes - 1) };
      return [
        { at: { request: "read", nodes }, figures: { "message delays": 2, "messages between servers": 0 } },
        { at: { request: "write", nodes }, figures: all },
        { at: { request: "sync", nodes }, figures: all },
      ];
    }),
    tolerance: { grade: "G0" },
    defaults: { request: "read", nodes: 3 },
    compute: ({ request, nodes }) => ({ figures: costOf(request, nodes), checked: "one request of one run" }),
  }),

  claim({
    id: "zookeeper.herd",
    sentence:
      "If all clients that want a lock wait for its holder, ten clients are woken 45 times in total. If each waits for the one before it, they are woken nine times.",
    source: hunt,
    published: [
      { at: { "waits for": "the holder" }, figures: { "clients woken": 45 } },
      { at: { "waits for": "the one before" }, figures: { "clients woken": 9 } },
    ],
    tolerance: { grade: "G0" },
    defaults: { "waits for": "the holder", clients: 10 },
    compute({ "waits for": whom, clients }) {
      const { history } = simulate(zookeeper({ znodes: lockAndCounter }), {
        nodes: 3,
        model: steady,
        workload: sessions({ clients, program: locking({ waitFor: waits[whom]! }) }),
        until: { timeMs: 4_000 },
      });
      const events = history.filter(
        ({ kind, operation }) => kind === "ok" && (operation as { readonly f: string }).f === "event",
      );
      return {
        figures: { "clients woken": { value: events.length } },
        checked: `${clients} clients, one run`,
      };
    },
  }),
];
