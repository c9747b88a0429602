import { describe, expect, it } from "vitest";
import { execute } from "../../src/zookeeper/execute.ts";
import type { SessionOperation, Write } from "../../src/zookeeper/operations.ts";
import { apply, childrenOf, type Tree, treeOf } from "../../src/zookeeper/tree.ts";
import { fired } from "../../src/zookeeper/watches.ts";

/** The answers of a primary that executes these requests of two sessions in order. */
function told(...requests: readonly (readonly ["s1" | "s2", Write | SessionOperation])[]) {
  let tree: Tree = treeOf({ "/x": "old" });
  const answers = requests.map(([session, operation], i) => {
    const change = execute(tree, { session, connection: 1, operation }, [1, i + 1]);
    tree = apply(tree, change);
    return JSON.stringify(change.answer);
  });
  return { answers, tree };
}

const open = (session: "s1" | "s2") => [session, { f: "open session", timeoutMs: 100 }] as const;

describe("Hunt et al. 2010, §2.1 and §2.2: znodes", () => {
  it("a write with a version fails if another write came first", () => {
    const { answers } = told(
      open("s1"),
      ["s1", { f: "set", path: "/x", data: 1, version: 0 }],
      ["s1", { f: "set", path: "/x", data: 2, version: 0 }],
      ["s1", { f: "delete", path: "/x", version: 0 }],
      ["s1", { f: "delete", path: "/x" }],
      ["s1", { f: "set", path: "/x", data: 3 }],
    );
    expect(answers.slice(1)).toMatchInlineSnapshot(`
      [
        "{"version":1}",
        "{"error":"bad version"}",
        "{"error":"bad version"}",
        "{}",
        "{"error":"no node"}",
      ]
    `);
  });

  it("sequential znodes get numbers that are never reused, and ephemeral ones have no children", () => {
    const { answers, tree } = told(
      open("s1"),
      ["s1", { f: "create", path: "/x/n-", sequential: true }],
      ["s1", { f: "delete", path: "/x/n-0000000000" }],
      ["s1", { f: "create", path: "/x/n-", sequential: true, ephemeral: true }],
      ["s1", { f: "create", path: "/x/n-0000000001/y" }],
      ["s1", { f: "delete", path: "/x" }],
    );
    expect(answers.slice(1)).toMatchInlineSnapshot(`
      [
        "{"path":"/x/n-0000000000"}",
        "{}",
        "{"path":"/x/n-0000000001"}",
        "{"error":"no children for ephemerals"}",
        "{"error":"not empty"}",
      ]
    `);
    expect(childrenOf(tree, "/x")).toEqual(["/x/n-0000000001"]);
  });

  it("a multi executes all of its operations, or none", () => {
    const create = { f: "create", path: "/x/y", data: 1 } as const;
    const { answers, tree } = told(
      open("s1"),
      ["s1", { f: "multi", operations: [create, { f: "check", path: "/x", version: 7 }] }],
      [
        "s1",
        {
          f: "multi",
          operations: [create, { f: "create", path: "/x/y/z" }, { f: "set", path: "/x", data: 2 }],
        },
      ],
    );
    expect(answers.slice(1)).toMatchInlineSnapshot(`
      [
        "{"error":"bad version"}",
        "{"results":[{"path":"/x/y"},{"path":"/x/y/z"},{"version":1}]}",
      ]
    `);
    expect(childrenOf(tree, "/x")).toEqual(["/x/y"]);
  });

  it("the end of a session deletes its own ephemeral znodes, and no others", () => {
    const { answers, tree } = told(
      open("s1"),
      open("s2"),
      ["s1", { f: "create", path: "/x/1", ephemeral: true }],
      ["s2", { f: "create", path: "/x/2", ephemeral: true }],
      ["s1", { f: "create", path: "/x/3" }],
      ["s1", { f: "close session" }],
      ["s1", { f: "create", path: "/x/4" }],
    );
    expect(answers.at(-1)).toBe('{"error":"session expired"}');
    expect(childrenOf(tree, "/x")).toEqual(["/x/2", "/x/3"]);
  });
});

it("a client that watches the data and the children of a znode gets one event when it is deleted", () => {
  const watches = (["data", "children"] as const).map((on) => ({ path: "/x", on, since: [1, 1] as const }));
  expect(fired(watches, () => undefined)).toEqual({ events: [{ path: "/x", event: "deleted" }], left: [] });
});

it("the root cannot be deleted", () => {
  const { answers, tree } = told(
    open("s1"),
    ["s1", { f: "delete", path: "/x" }],
    ["s1", { f: "delete", path: "/" }],
  );
  expect(answers.at(-1)).toBe('{"error":"bad arguments"}');
  expect(Object.keys(tree.znodes)).toEqual(["/"]);
});
