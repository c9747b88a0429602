/** Surprises for an application that expects a conventional database. Each run can be told in a few lines. */
import {
  constant,
  crash,
  crashRecovery,
  drop,
  type Fault,
  links,
  partiallySynchronous,
  partition,
  restart,
  scripted,
  type ScriptLine,
  simulate,
  skew,
  type SystemModel,
  systemModel,
} from "@lightcone/simulation";
import { cassandra, standardRules } from "../../src/cassandra/cassandra.ts";
import type { Operation } from "../../src/cassandra/operations.ts";
import type { Options, Rules } from "../../src/cassandra/state.ts";

const calm: SystemModel = systemModel({
  timing: partiallySynchronous({ gstMs: 0, deltaMs: 10 }),
  failures: crashRecovery({ f: 1 }),
  links: links({ latency: constant({ ms: 5 }), loss: 0 }),
});

/** Ann asks A, Bob asks B, Cem asks C. Every message takes 5 ms. */
const asks = (client: "Ann" | "Bob" | "Cem", atMs: number, operation: Operation): ScriptLine => ({
  client,
  atMs,
  at: client[0]!,
  operation,
});
const read: Operation = { f: "read", key: "cart" };
const write = (value: string): Operation => ({ f: "write", key: "cart", value });

const tell = (
  lines: readonly ScriptLine[],
  faults: readonly Fault[],
  untilMs: number,
  options: Partial<Options> = {},
) =>
  simulate(cassandra(options), {
    nodes: 3,
    model: calm,
    workload: scripted(lines),
    faults: [...faults],
    until: { timeMs: untilMs },
  });

/** A's clock is a second ahead. Bob writes after Ann, his write is acknowledged, and no reader ever sees it. */
export const lostUpdate = () =>
  tell(
    [asks("Ann", 100, write("milk")), asks("Bob", 300, write("bread")), asks("Cem", 500, read)],
    [skew("A", { atMs: 0, byMs: 1_000, outsideModel: true })],
    700,
  );

/**
 * Ann's second write reaches only A, and she gives up. Bob reads from B and C, and gets the old value. Cem also reads
 * from A, and gets the value that Ann had given up. From then on everyone reads it.
 */
export const failedWriteSurfaces = () =>
  tell(
    [
      asks("Ann", 100, write("milk")),
      asks("Ann", 300, write("bread")),
      asks("Bob", 1_400, read),
      asks("Cem", 1_500, read),
      asks("Bob", 1_600, read),
    ],
    [drop("A", "B", { nth: 2 }), drop("A", "C", { nth: 2 })],
    1_700,
  );

/**
 * Perfect clocks, quorums and read repair, and still a read is older than an acknowledged write: one node has lost the
 * last seconds of its commit log, which by default goes to disk every ten seconds.
 */
export const forgottenWrite = (commitLog: Options["commitLog"] = "periodic") =>
  tell(
    [asks("Ann", 100, write("milk")), asks("Bob", 400, read)],
    [drop("A", "C", { nth: 1 }), crash("B", { atMs: 200, disk: "synced" }), restart("B", { atMs: 300 })],
    600,
    { commitLog, timeoutMs: 5_000 },
  );

/**
 * C stores no carts, but has a hint for D when it crashes. D soon returns, and the row is deleted. When C comes back,
 * the tombstones are gone. Seconds in this run are hours and days in practice.
 */
export const oldHint = (rules: Rules = standardRules) =>
  simulate(cassandra({ gossipMs: 100, hintWindowMs: 3_000, gcGraceMs: 5_000, compactionMs: 1_000 }, rules), {
    nodes: 4,
    model: calm,
    workload: scripted([
      { client: "Ann", atMs: 1_000, at: "C", operation: write("milk") },
      { client: "Ann", atMs: 5_000, at: "A", operation: { f: "delete", key: "cart" } },
      { client: "Bob", atMs: 12_500, at: "D", operation: { ...read, consistency: "ONE" } },
    ]),
    faults: [
      partition({ isolate: "D" }, { atMs: 900, forMs: 3_000 }),
      crash("C", { atMs: 3_500, disk: "latest" }),
      restart("C", { atMs: 12_000 }),
    ],
    until: { timeMs: 12_600 },
  });

/**
 * C is cut off while the row is deleted, for longer than hints and the tombstone are kept. When C returns, it has a row
 * whose deletion all others have forgotten, and repair spreads it. Seconds in this run are hours and days in practice.
 */
export const deletedRowReturns = (repairMs = 20_000) =>
  tell(
    [
      asks("Ann", 100, write("milk")),
      asks("Ann", 6_000, { f: "delete", key: "cart" }),
      asks("Bob", 7_000, read),
      asks("Bob", 21_000, read),
    ],
    [partition({ isolate: "C" }, { atMs: 1_000, forMs: 14_000 })],
    21_500,
    { gossipMs: 100, hintWindowMs: 3_000, gcGraceMs: 10_000, compactionMs: 2_000, repairMs },
  );
