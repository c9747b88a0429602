/**
 * CAP and PACELC on real designs: every store runs in each of its modes through the same scene, and a row shows what
 * clients saw — Gilbert and Lynch, 2002; Abadi, IEEE Computer 45(2), 2012. Two of five nodes are cut off from the
 * others. One client asks a node of the majority, another client a node of the minority. An earlier run measures the
 * same without a partition.
 * Left out: how two sides that have both written are merged when the partition is over.
 */
import {
  constant,
  type HistoryEvent,
  links,
  type NodeId,
  partiallySynchronous,
  partition,
  type ScriptLine,
  systemModel,
  trueTime,
} from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { type Mode, modes, nodes, type Played, replicas } from "./stores.ts";

export type Row = {
  readonly store: string;
  readonly mode: string;
  /** Without a partition, for a client whose node is not the leader. Null if there was no answer. */
  readonly readMs: number | null;
  readonly writeMs: number | null;
  readonly majority: Side;
  readonly minority: Side;
};
/** A store refuses a request at once, or does not answer and leaves its client in doubt. */
export type Side = {
  readonly write: "done" | Unanswered;
  readonly read: "fresh" | "stale" | Unanswered;
};
type Unanswered = "refused" | "no answer";

export type Scene = {
  /** How long the partition has lasted when the clients ask. */
  readonly cutForMs?: number;
  /** The node that is cut off. A store without a leader loses a follower in both cases. */
  readonly cutOff?: "a follower" | "the leader";
};

/** Every message takes 10 ms, including those between a client and its node. */
const model = systemModel({
  timing: partiallySynchronous({ gstMs: 0, deltaMs: 10 }),
  links: links({ latency: constant({ ms: 10 }), loss: 0, fifo: true }),
  clocks: trueTime(),
});

/** The time between two requests. Without a partition every request is answered by then. */
const pauseMs = 200;
/** A client gives up after this time. */
const patienceMs = 500;

type Answer = {
  readonly kind: HistoryEvent["kind"];
  readonly ms: number;
  readonly result: HistoryEvent["result"];
};

/** The answer to all requests that a client sent at once. Null if any of them has no answer. */
function answerTo(client: NodeId, { history }: Played): Answer | null {
  const own = history.filter((event) => event.client === client);
  const first = own[0];
  const last = own.at(-1);
  const ends = own.filter(({ kind }) => kind === "ok" || kind === "fail");
  if (!first || !last || 2 * ends.length !== own.length) return null;
  return { kind: last.kind, ms: Math.round((last.at - first.at) / 1_000), result: last.result };
}

const unanswered = (answer: Answer | null): Unanswered | null =>
  answer === null ? "no answer" : answer.kind === "fail" ? "refused" : null;

type Baseline = Pick<Row, "readMs" | "writeMs"> & {
  readonly leader: NodeId | null;
  /** The node whose client is measured: it has a copy, and is not the leader. */
  readonly follower: NodeId;
};
const baselines = new WeakMap<Mode, Baseline>(); // cached, because it does not depend on the partition

/** A run without a partition: it finds the leader, and measures a read and a write. */
function baselineOf({ read, write, readyMs, play }: Mode): Baseline {
  const asked = replicas.slice(0, 2); // one of them does not lead
  const lines = asked.flatMap((at, i) => {
    const atMs = readyMs + 2 * i * pauseMs;
    return [
      ask(`writer at ${at}`, at, atMs, write(at, asked[i - 1] ?? null)),
      ask(`reader at ${at}`, at, atMs + pauseMs, read),
    ];
  });
  const played = play(lines, { model, until: { timeMs: readyMs + 5 * pauseMs } });
  const leader = played.leader();
  const follower = asked.find((node) => node !== leader)!;
  return {
    leader,
    follower,
    readMs: answerTo(`reader at ${follower}`, played)?.ms ?? null,
    writeMs: answerTo(`writer at ${follower}`, played)?.ms ?? null,
  };
}

type Sides = { readonly majority: readonly NodeId[]; readonly minority: readonly NodeId[] };

const ask = (client: string, at: NodeId, atMs: number, operation: unknown): ScriptLine => ({
  client,
  at,
  atMs,
  operation,
});

/** A run in which the two sides do not hear of each other. On each side a client asks the first node. */
function playPartition({ read, write, readyMs, play }: Mode, sides: Sides, cutForMs: number): Played {
  const { majority, minority } = sides;
  const cutAtMs = readyMs + pauseMs;
  const askedAtMs = cutAtMs + cutForMs;
  const there = majority[0]!;
  const here = minority[0]!;
  return play(
    [
      ask("before", there, readyMs, write("old", null)),
      ask("majority writes", there, askedAtMs, write("new", "old")),
      ask("majority reads", there, askedAtMs + pauseMs, read),
      ask("minority reads", here, askedAtMs + pauseMs, read),
      ask("minority writes", here, askedAtMs + 2 * pauseMs, write("other", "old")),
    ],
    {
      model,
      faults: [partition({ groups: [majority, minority] }, { atMs: cutAtMs })],
      trace: false,
      until: { timeMs: askedAtMs + 2 * pauseMs + patienceMs },
    },
  );
}

/** The minority is the given node and one other. */
function sidesFor(isolated: NodeId, leader: NodeId | null): Sides {
  const companion = nodes.findLast((node) => node !== isolated && node !== leader)!;
  const minority = [isolated, companion];
  return { minority, majority: nodes.filter((node) => !minority.includes(node)) };
}

/**
 * Runs a store in one mode through a partition, and returns what each side could do.
 *
 * @example
 * rowOf(modes[0]!, { cutForMs: 500 }).minority;
 */
export function rowOf(mode: Mode, scene: Scene = {}): Row {
  const { cutForMs = 0, cutOff = "a follower" } = checkedOptions("rowOf", scene, {
    cutForMs: "number",
    cutOff: ["a follower", "the leader"],
  });
  const baseline = baselines.get(mode) ?? baselineOf(mode);
  baselines.set(mode, baseline);
  const { leader, follower, readMs, writeMs } = baseline;
  const isolated = (cutOff === "the leader" ? leader : null) ?? follower;
  const played = playPartition(mode, sidesFor(isolated, leader), cutForMs);

  const isWritten = answerTo("majority writes", played)?.kind === "ok";
  const mayBeRead = isWritten ? ["new"] : ["new", "old"]; // an unacknowledged write may be visible or not
  const isFresh = ({ result }: Answer) =>
    mode.found(result).some((value) => mayBeRead.includes(String(value)));
  const sideOf = (name: keyof Sides): Side => {
    const wrote = answerTo(`${name} writes`, played);
    const saw = answerTo(`${name} reads`, played);
    return {
      write: unanswered(wrote) ?? "done",
      read: unanswered(saw) ?? (isFresh(saw!) ? "fresh" : "stale"),
    };
  };
  return {
    store: mode.store,
    mode: mode.mode,
    readMs,
    writeMs,
    majority: sideOf("majority"),
    minority: sideOf("minority"),
  };
}

/**
 * Runs every store in each of its modes, and returns one row for each.
 *
 * @example
 * capTable({ cutForMs: 500 }).map(({ store, mode, minority }) => `${store}, ${mode}: ${minority.read}`);
 */
export const capTable = (scene: Scene = {}): readonly Row[] => modes.map((mode) => rowOf(mode, scene));
