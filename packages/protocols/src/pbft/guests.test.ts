import { authenticatedByzantine, simulate, synchronous, systemModel } from "@lightcone/simulation";
import { expect, test } from "vitest";
import { pbft, pbftClients } from "./index.ts";

test("a guest signs its requests, and sends one at a time", () => {
  const { history, violations } = simulate(pbft(), {
    nodes: 4,
    model: systemModel({ timing: synchronous({ deltaMs: 10 }), failures: authenticatedByzantine({ f: 1 }) }),
    workload: pbftClients({ clients: 1, operations: 2, operation: () => ({ f: "read" }) }),
    requests: [
      { client: "Guest", atMs: 50, at: "A", operation: { f: "write", value: 7 } },
      { client: "Guest", atMs: 51, at: "C", operation: { f: "read" } },
    ],
    until: { timeMs: 600 },
  });
  expect(violations).toEqual([]);
  expect(history.filter(({ client }) => client === "Guest")).toMatchObject([
    { kind: "invoke" },
    { kind: "ok" },
    { kind: "invoke" },
    { kind: "ok", result: 7 },
  ]);
});
