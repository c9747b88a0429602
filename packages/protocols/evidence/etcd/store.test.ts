import type { Value } from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import { emptyStore, type Operation, type Store } from "../../src/etcd/index.ts";
import { apply } from "../../src/etcd/machine.ts";
import type { KeyOperation, Transaction } from "../../src/etcd/operations.ts";

/** The answers to these operations, performed one after the other. */
function told(...operations: readonly Operation[]): readonly string[] {
  let store: Store = emptyStore;
  return operations.map((operation) => {
    const [next, result] = apply(store, operation);
    store = next;
    return JSON.stringify(result);
  });
}
const put = (key: string, value: Value, lease?: number): KeyOperation => ({
  f: "put",
  key,
  value,
  ...(lease === undefined ? {} : { lease }),
});
const get = (key: string, revision?: number): KeyOperation => ({
  f: "get",
  key,
  ...(revision === undefined ? {} : { revision }),
});
const remove = (key: string): KeyOperation => ({ f: "delete", key });

describe("the store", () => {
  it("gives each write a revision, and can be read at older ones", () => {
    expect(
      told(
        put("x", 1),
        put("y", 2),
        put("x", 3),
        get("x"),
        get("x", 3),
        remove("x"),
        get("x"),
        put("x", 4),
        get("x"),
      ),
    ).toMatchInlineSnapshot(`
        [
          "{"revision":2}",
          "{"revision":3}",
          "{"revision":4}",
          "{"revision":4,"found":{"key":"x","value":3,"createRevision":2,"modRevision":4,"version":2,"lease":null}}",
          "{"revision":4,"found":{"key":"x","value":1,"createRevision":2,"modRevision":2,"version":1,"lease":null}}",
          "{"revision":5}",
          "{"revision":5,"found":null}",
          "{"revision":6}",
          "{"revision":6,"found":{"key":"x","value":4,"createRevision":6,"modRevision":6,"version":1,"lease":null}}",
        ]
      `);
  });

  it("performs all of a transaction at one revision, or nothing", () => {
    const swap: Transaction = {
      f: "txn",
      compare: [{ key: "x", target: "modRevision", is: "=", than: 2 }],
      then: [put("x", 2), put("y", 2), get("x")],
      else: [get("x")],
    };
    const twice = { ...swap, else: [put("z", 1), put("z", 2)] };
    expect(told(put("x", 1), swap, swap, twice, get("z"))).toMatchInlineSnapshot(`
      [
        "{"revision":2}",
        "{"revision":3,"succeeded":true,"results":[null,null,{"key":"x","value":2,"createRevision":2,"modRevision":3,"version":2,"lease":null}]}",
        "{"revision":3,"succeeded":false,"results":[{"key":"x","value":2,"createRevision":2,"modRevision":3,"version":2,"lease":null}]}",
        "{"error":"z would be written twice"}",
        "{"revision":3,"found":null}",
      ]
    `);
  });

  it("deletes the keys of an expired lease at one revision, except those overwritten without it", () => {
    expect(
      told(
        { f: "grant", ttlMs: 9 },
        put("a", 1, 1),
        put("b", 1, 1),
        put("b", 2),
        put("c", 1, 1),
        { f: "revoke", lease: 1 },
        get("b"),
        get("c"),
        put("d", 1, 1),
        { f: "keep alive", lease: 1 },
      ),
    ).toMatchInlineSnapshot(`
      [
        "{"revision":1,"lease":1}",
        "{"revision":2}",
        "{"revision":3}",
        "{"revision":4}",
        "{"revision":5}",
        "{"revision":6}",
        "{"revision":6,"found":{"key":"b","value":2,"createRevision":3,"modRevision":4,"version":2,"lease":null}}",
        "{"revision":6,"found":null}",
        "{"error":"there is no lease 1"}",
        "{"error":"there is no lease 1"}",
      ]
    `);
  });

  it("refuses to read compacted revisions, and keeps the versions current at the compaction", () => {
    expect(
      told(
        put("x", 1),
        put("x", 2),
        put("y", 1),
        remove("y"),
        put("x", 3),
        { f: "compact", revision: 4 },
        get("x", 3),
        get("x", 4),
        get("y", 4),
        get("x", 9),
        { f: "compact", revision: 2 },
      ),
    ).toMatchInlineSnapshot(`
      [
        "{"revision":2}",
        "{"revision":3}",
        "{"revision":4}",
        "{"revision":5}",
        "{"revision":6}",
        "{"revision":6}",
        "{"error":"revision 3 is compacted: ask for 4 or later"}",
        "{"revision":6,"found":{"key":"x","value":2,"createRevision":2,"modRevision":3,"version":2,"lease":null}}",
        "{"revision":6,"found":{"key":"y","value":1,"createRevision":4,"modRevision":4,"version":1,"lease":null}}",
        "{"error":"revision 9 is still to come: the last one is 6"}",
        "{"error":"revision 2 is compacted: ask for 4 or later"}",
      ]
    `);
  });
});
