/**
 * Random trials of ZooKeeper, with all of its options and Zab's. Clients make random requests or share a lock, and some
 * disappear. Each of the others creates a znode when its program is finished.
 */
import { checkLinearizability } from "@lightcone/checkers";
import type { HistoryEvent, NodeId } from "@lightcone/simulation";
import { type Rules as ZabRules, standardRules as zabRules } from "../../src/zab/index.ts";
import { type Program, sessions, type Wish } from "../../src/zookeeper/client.ts";
import { lockAndCounter, locking, theHolder, theOneBefore } from "../../src/zookeeper/lock.ts";
import type { Operation } from "../../src/zookeeper/operations.ts";
import { type Message, type Rules, type Server, type Timer, treeIn } from "../../src/zookeeper/server.ts";
import { zookeeper, standardRules } from "../../src/zookeeper/zookeeper.ts";
import type { Declaration, Setting } from "../trials/declaration.ts";
import type { Draws } from "../trials/draws.ts";
import { type Drawn as ZabsDrawn, trials as zabs } from "../zab/trials.ts";
import { neverGoesBack, watchesCameFirst, writesOf } from "./client-history.ts";
import { clientOrder, linearizableWrites, watchesFirst } from "./properties.ts";
import { specification } from "./specification.ts";

type Drawn = ZabsDrawn & {
  /** Whether a sync commits a transaction; if not, it asks the leader, as in ZooKeeper. */
  readonly syncCommits: boolean;
  readonly asksFor: "a little of everything" | "the lock";
  /** The session timeout. */
  readonly timeoutMs: number;
  /** When c3 disappears; null: never. */
  readonly goneMs: number | null;
};

const znodes = { "/x": null, "/q": null, "/e": null, "/done": null, ...lockAndCounter };
const isDone = (client: NodeId) => `/done/${client}`;

const requests: readonly ((data: string, n: number) => Operation)[] = [
  () => ({ f: "get", path: "/x", watch: true }),
  (data) => ({ f: "set", path: "/x", data }),
  (data, n) => ({ f: "set", path: "/x", data, version: n }),
  () => ({ f: "children", path: "/q", watch: true }),
  (data) => ({ f: "create", path: "/q/n-", data, sequential: true }),
  (_, n) => ({ f: "delete", path: `/q/n-${String(n % 4).padStart(10, "0")}` }),
  () => ({ f: "exists", path: "/q/one", watch: true }),
  (data) => ({
    f: "multi",
    operations: [
      { f: "check", path: "/x", version: 1 },
      { f: "create", path: "/q/one", data },
    ],
  }),
  () => ({ f: "sync" }),
  (data) => ({ f: "create", path: `/e/${data}`, ephemeral: true }),
  () => ({ f: "ephemerals", path: "/e" }),
];

/** A program of several rounds, each with up to three random operations at once. */
function randomRequests(draws: Draws, { roundTripMs }: Setting): Program<number> {
  const wait: Wish = { wait: { betweenMs: [0, roundTripMs * draws.oneOf([1, 5])] } };
  const rounds = Array.from({ length: 12 }, () => draws.someOf(requests, 1).slice(0, 3));
  return {
    initial: 0,
    on(begun, heard, self) {
      if (heard.type === "event" || heard.type === "expired") return [begun];
      if (heard.type !== "awake") return [begun, wait];
      const asked = rounds[(4 * Number(self[1]) + begun) % rounds.length]!;
      return [begun + 1, { ask: asked.map((make) => make(`${self} ${begun}`, begun)) }];
    },
  };
}

type Ending<Memory> = { readonly memory: Memory; readonly isOver: boolean };

/** When the program is finished, creates a znode that says so, and repeats this until it succeeds. */
function thenReports<Memory>(
  { initial, on }: Program<Memory>,
  isFinished: (memory: Memory) => boolean,
): Program<never> {
  const program: Program<Ending<Memory>> = {
    initial: { memory: initial, isOver: false },
    on(before, heard, self) {
      const says: Wish = { ask: { f: "create", path: isDone(self) } };
      if (before.isOver)
        return heard.type === "lost" || heard.type === "connected" ? [before, says] : [before];
      const [memory, ...wishes] = on(before.memory, heard, self);
      return isFinished(memory) ? [{ memory, isOver: true }, says] : [{ memory, isOver: false }, ...wishes];
    },
  };
  return program as unknown as Program<never>;
}

const allAreDone = "each client has done all that it wanted";

const isPlain = ({ operation }: HistoryEvent): boolean =>
  !((operation as { readonly path?: string }).path ?? "").startsWith("/e/");

/** The trials with the given rules. With broken ones they fail. */
export const trialsWith = (
  rules: Rules,
  below: ZabRules = zabRules,
): Declaration<Drawn, Server, Message, Timer> => ({
  name: "ZooKeeper",
  sizes: [1, 3, 5],
  excludes: zabs.excludes,
  options: (draws, setting) => ({
    ...zabs.options(draws, setting),
    asksFor: draws.oneOf(["a little of everything", "the lock"]),
    syncCommits: draws.chance(0.7),
    timeoutMs: Math.ceil(setting.roundTripMs * draws.whole(12, 40)),
    goneMs: draws.chance(0.3) ? draws.whole(1, 2 * setting.calmAtMs) : null,
  }),
  protocol({ syncCommits, goneMs, asksFor: _, timeoutMs: __, ...options }) {
    const protocol = zookeeper({ znodes, ...options }, { ...rules, syncCommits }, below);
    const reports = (goneMs === null ? ["c1", "c2", "c3"] : ["c1", "c2"]).map(isDone);
    return {
      ...protocol,
      sometimes: {
        ...protocol.sometimes,
        [allAreDone]: (nodes) =>
          nodes.some(({ state }) => reports.every((path) => path in treeIn(state).znodes)),
      },
    };
  },
  asks(draws, setting, { asksFor, timeoutMs, goneMs }) {
    const waitFor = draws.oneOf([theOneBefore, theHolder]);
    const holdMs = Math.ceil(setting.roundTripMs * draws.whole(1, 5));
    const lock = locking({ holdMs, waitFor }) as unknown as Program<{ readonly left: number }>;
    return sessions({
      clients: 3,
      program:
        asksFor === "the lock"
          ? thenReports(lock, ({ left }) => left === 0)
          : thenReports(randomRequests(draws, setting), (begun) => begun > 2),
      timeoutMs,
      startMs: draws.whole(0, 2 * Math.ceil(setting.roundTripMs)),
      ...(goneMs === null ? {} : { goneMs: { c3: goneMs } }),
    });
  },
  wrong({ history }) {
    const writes = writesOf(history).filter(isPlain);
    if (!neverGoesBack(history)) return `“${clientOrder}” is violated`;
    if (!watchesCameFirst(history)) return `“${watchesFirst}” is violated`;
    return checkLinearizability(specification(znodes), writes).kind === "ok"
      ? null
      : `“${linearizableWrites}” is violated`;
  },
  answersWithinMs: (setting, options) => zabs.answersWithinMs(setting, options) + 5 * options.timeoutMs,
  reaches: [allAreDone],
});

export const trials = trialsWith(standardRules);
