import { covered, deep } from "@lightcone/config/covered";
import { describe, expect, it } from "vitest";
import { capTable, type Row, rowOf, type Scene } from "../../src/cap-table/cap-table.ts";
import { modes } from "../../src/cap-table/stores.ts";

const modeOf = (store: string, mode: string) =>
  modes.find((one) => one.store === store && one.mode.startsWith(mode))!;
const row = (store: string, mode: string, scene?: Scene) => rowOf(modeOf(store, mode), scene);

const served = { write: "done", read: "fresh" };
const silence = { write: "no answer", read: "no answer" };

/** One line of text for each row. */
const told = (rows: readonly Row[]) =>
  rows.map(({ store, mode, majority, minority, readMs, writeMs }) =>
    [
      `${store}, ${mode}`.padEnd(33),
      `majority: ${majority.write}, ${majority.read}`.padEnd(31),
      `minority: ${minority.write}, ${minority.read}`.padEnd(31),
      `read ${readMs} ms, write ${writeMs} ms`,
    ].join(" "),
  );

it("the table", () => {
  expect(told(capTable())).toMatchInlineSnapshot(`
    [
      "Cassandra, ONE                    majority: done, fresh           minority: done, stale           read 20 ms, write 20 ms",
      "Cassandra, QUORUM                 majority: done, fresh           minority: no answer, no answer  read 40 ms, write 40 ms",
      "Cassandra, ALL                    majority: no answer, no answer  minority: no answer, no answer  read 40 ms, write 40 ms",
      "Cassandra, SERIAL                 majority: done, fresh           minority: no answer, no answer  read 60 ms, write 100 ms",
      "Dynamo, sloppy quorum, 2 of 3     majority: done, fresh           minority: done, stale           read 40 ms, write 40 ms",
      "DynamoDB, eventual read           majority: done, fresh           minority: no answer, stale      read 20 ms, write 50 ms",
      "DynamoDB, strong read             majority: done, fresh           minority: no answer, no answer  read 30 ms, write 50 ms",
      "ZooKeeper, read                   majority: done, fresh           minority: no answer, stale      read 20 ms, write 60 ms",
      "ZooKeeper, sync, then read        majority: done, fresh           minority: no answer, no answer  read 60 ms, write 60 ms",
      "etcd, serializable read           majority: done, fresh           minority: no answer, stale      read 20 ms, write 60 ms",
      "etcd, linearizable read           majority: done, fresh           minority: no answer, no answer  read 50 ms, write 60 ms",
      "Spanner, read of a second ago     majority: done, stale           minority: no answer, stale      read 20 ms, write 50 ms",
      "Spanner, strong read              majority: done, fresh           minority: no answer, no answer  read 64 ms, write 50 ms",
    ]
  `);
});

describe("what the documentation promises", () => {
  it("Cassandra: ONE works on both sides, QUORUM only on the majority's, ALL on neither", () => {
    expect(row("Cassandra", "ONE")).toMatchObject({
      majority: served,
      minority: { write: "done", read: "stale" },
    });
    expect(row("Cassandra", "QUORUM")).toMatchObject({ majority: served, minority: silence });
    expect(row("Cassandra", "SERIAL")).toMatchObject({ majority: served, minority: silence });
    expect(row("Cassandra", "ALL")).toMatchObject({ majority: silence, minority: silence });
  });

  it("Cassandra: a coordinator that knows that replicas are down refuses at once", () => {
    const { minority } = row("Cassandra", "QUORUM", { cutForMs: 60_000 });
    expect(minority).toEqual({ write: "refused", read: "refused" });
  });

  it("Dynamo is always writeable (§2.3), and its reads may be stale", () => {
    expect(row("Dynamo", "sloppy")).toMatchObject({
      majority: served,
      minority: { write: "done", read: "stale" },
    });
  });

  it("DynamoDB: eventually consistent reads are answered by any replica, strongly consistent ones by the leader", () => {
    expect(row("DynamoDB", "eventual").minority).toEqual({ write: "no answer", read: "stale" });
    expect(row("DynamoDB", "strong").minority).toEqual(silence);
  });

  it("ZooKeeper: a server answers reads from its tree until it misses its leader; a sync needs the leader", () => {
    expect(row("ZooKeeper", "read").minority).toEqual({ write: "no answer", read: "stale" });
    expect(row("ZooKeeper", "read", { cutForMs: 2_000 }).minority).toEqual(silence);
    expect(row("ZooKeeper", "sync").minority).toEqual(silence);
  });

  it("etcd: a serializable read is answered by any member, a linearizable one needs a quorum", () => {
    expect(row("etcd", "serializable", { cutForMs: 2_000 }).minority.read).toBe("stale");
    expect(row("etcd", "linearizable").minority).toEqual(silence);
  });

  it("Spanner: a replica answers for a time that is safe, and no time is safe for long without a leader (§4.1.3)", () => {
    expect(row("Spanner", "read of a second ago").minority.read).toBe("stale");
    expect(row("Spanner", "read of a second ago", { cutForMs: 2_000 }).minority.read).toBe("no answer");
    expect(row("Spanner", "strong").minority).toEqual(silence);
  });
});

describe("the leader is cut off", () => {
  const cutOff = "the leader";

  it("the majority has to elect another one first", () => {
    for (const mode of [
      modeOf("etcd", "linearizable"),
      modeOf("ZooKeeper", "sync"),
      modeOf("DynamoDB", "strong"),
    ]) {
      expect(rowOf(mode, { cutOff }).majority, mode.store).toEqual(silence);
      expect(rowOf(mode, { cutOff, cutForMs: 3_000 }).majority, mode.store).toEqual(served);
    }
  });

  it("Spanner's leader answers correctly while it has its lease, and nobody can write until the lease ends", () => {
    expect(row("Spanner", "strong", { cutOff, cutForMs: 3_000 })).toMatchObject({
      majority: silence,
      minority: { write: "no answer", read: "fresh" },
    });
  });
});

it("CAP: if the majority has written, the minority does not read the new value", () => {
  const scenes: readonly Scene[] = deep([3_000], [0, 1_000, 3_000]).flatMap((cutForMs) => [
    { cutForMs },
    { cutForMs, cutOff: "the leader" },
  ]);
  const rows = scenes.flatMap(capTable);
  expect(
    rows.filter(({ majority, minority }) => majority.write === "done" && minority.read === "fresh"),
  ).toEqual([]);
  covered({ seeds: rows.length });
});

it("PACELC: of two ways to read one store, the one that is never stale takes longer", () => {
  const pairs = [
    ["Cassandra", "ONE", "QUORUM"],
    ["DynamoDB", "eventual", "strong"],
    ["ZooKeeper", "read", "sync"],
    ["etcd", "serializable", "linearizable"],
    ["Spanner", "read of", "strong"],
  ] as const;
  for (const [store, weak, strong] of pairs)
    expect(row(store, weak).readMs, store).toBeLessThan(row(store, strong).readMs!);
});
