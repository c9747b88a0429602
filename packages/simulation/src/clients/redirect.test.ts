import { describe, expect, it } from "vitest";
import {
  closedLoop,
  defineRole,
  effects,
  links,
  scripted,
  simulate,
  synchronous,
  systemModel,
} from "../index.ts";

const { reply, redirect } = effects();

/** Each node counts its requests. A node without a hint is the leader. */
function visits(hints, workload, duplication = 0) {
  const protocol = defineRole({
    name: "pointing",
    init: () => [0],
    onRequest: (count, { id }, { self }) => [
      count + 1,
      self in hints ? redirect(id, hints[self]) : reply(id, 1),
    ],
  });
  const model = systemModel({ timing: synchronous({ deltaMs: 5 }), links: links({ duplication }) });
  const run = simulate(protocol, { nodes: 3, model, workload });
  return [run.history.at(-1).kind, ...run.worldAt(run.metrics.events - 1).nodes.map(({ state }) => state)];
}

const looping = (operations: number) => closedLoop({ clients: 1, operations, mix: [{ operation: "read" }] });

describe.each([
  ["closedLoop", looping(1)],
  ["scripted", scripted([{ client: "Ann", atMs: 1, at: "A", operation: "read" }])],
])("a client of %s", (_, workload) => {
  it("follows a hint", () => expect(visits({ A: "C", B: "C" }, workload)).toEqual(["ok", 1, 0, 1]));
  it("tries the next node without a usable hint", () =>
    expect(visits({ A: null, B: "Z" }, workload)).toEqual(["ok", 1, 1, 1]));
  it("follows duplicates once", () => expect(visits({ A: "C" }, workload, 1)).toEqual(["ok", 2, 0, 2]));
  it("times out if the hints form a circle", () =>
    expect(visits({ A: "B", B: "A" }, workload)).toEqual(["info", 2, 1, 0]));
});

it("a client remembers the leader", () => expect(visits({ A: "C" }, looping(4))).toEqual(["ok", 1, 0, 4]));
