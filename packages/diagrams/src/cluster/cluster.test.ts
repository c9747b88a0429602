import { deep } from "@lightcone/config/covered";
import * as simulation from "@lightcone/simulation";
import { keepsPast, packExecution } from "@lightcone/simulation/parts";
import { expect, test } from "vitest";
import { faultCode, type ForkEdit, layOut } from "../executions.ts";
import { type Action, editFor, endingAt } from "./actions.ts";
import { instantAt } from "./clock.ts";
import { sceneAt } from "./scene.ts";

const { asynchronous, closedLoop, constant, crashRecovery, defineProtocol, effects, executionOf } =
  simulation;
const { fork, heal, isolate, links, readExecution, simulate, systemModel } = simulation;

const { broadcast, setTimer, cancelTimer, reply } = effects<{ type: "Beat" }, "beat" | "alone">();
const beat = setTimer("beat", { afterMs: 20 });
const beats = defineProtocol<number, { type: "Beat" }, "beat" | "alone">({
  name: "beats",
  init: () => [0, beat, setTimer("alone", { afterMs: 1_000 })],
  onTimer: {
    beat: (heard, { peers }) => [heard, ...broadcast(peers, { type: "Beat" }), beat],
    alone: (heard) => [heard],
  },
  onMessage: { Beat: (heard) => [heard + 1, cancelTimer("alone")] },
  onRequest: (heard, { id }) => [heard, reply(id, heard)],
});
const steady = {
  nodes: 3,
  model: systemModel({ timing: asynchronous(), links: links({ latency: constant({ ms: 10 }) }) }),
  until: { timeMs: 100 },
};

function watch(run: simulation.Run, ms: number) {
  const execution = readExecution(packExecution(executionOf(run, { limit: Infinity })))!;
  const layout = layOut(execution, { orientation: "horizontal", width: 720 });
  const now = instantAt(layout, ms * 1_000);
  return { execution, now, ...sceneAt(layout, now) };
}

test("messages move, timers run down, and a canceled timer disappears", () => {
  const run = simulate(beats, steady);
  expect(watch(run, 25).flights.map(({ share }) => share)).toEqual(Array.from({ length: 6 }, () => 0.5));
  expect(watch(run, 25).members[0]!.timers).toMatchObject([{ name: "beat", share: 0.75 }, { name: "alone" }]);
  expect(watch(run, 35).flights).toEqual([]);
  expect(watch(run, 35).members[0]!.timers).toMatchObject([{ name: "beat", left: 5_000 }]);
});

test("one link of a partition heals, and its waiting messages arrive", () => {
  const faults = [isolate("A", { atMs: 5 }), heal({ between: ["B", "A"], atMs: 50 })];
  const run = simulate(beats, { ...steady, faults });
  const cutAt = (ms: number) => watch(run, ms).links.flatMap(({ a, b, isCut }) => (isCut ? `${a}-${b}` : []));
  expect([4, 49, 50].map(cutAt)).toEqual([[], ["0-1", "0-2"], ["0-2"]]);
  expect(run.worldAt(run.trace.length - 1).nodes.map(({ state }) => state)).toEqual([4, 8, 4]);
});

test.each(Array.from({ length: deep(2, 57) }, (_, seed) => seed))(
  "actions keep the past, and their code gives the same run: seed %i",
  (seed) => {
    const nodes = 2 + (seed % 19);
    const original = simulate(beats, {
      nodes,
      seed,
      until: { timeMs: 60 },
      model: systemModel({
        timing: asynchronous(),
        links: links({ loss: 0.1 }),
        failures: crashRecovery({ f: nodes }),
      }),
      workload: closedLoop({ clients: 1, operations: 9, mix: [{ operation: "count" }] }),
    });
    let edits: ForkEdit[] = endingAt([], 200_000);
    const changed = () => fork(original, { at: 0, edits: edits.map(({ edit }) => edit) });
    for (let step = 0; step < 16; step++) {
      const before = changed();
      const { execution, now, flights } = watch(before, 21.0005 + 9.7 * step);
      const node = (seed + (step >> 1)) % nodes;
      const link = { a: node, b: (node + 1) % nodes };
      const flight = flights.findLast(({ canDrop }) => canDrop);
      const actions: Action[] = [
        { kind: "crash", node },
        { kind: "restart", node },
        flight ? { kind: "drop", envelope: flight.envelope } : { kind: "heal all" },
        { kind: "request", node, operation: JSON.parse('{ "__proto__": [1], "a\\"b": {} }') },
        { kind: "isolate", node },
        { kind: "heal", ...link },
        { kind: "cut", ...link },
        { kind: "heal all" },
      ];
      edits = [...edits, editFor(execution, now, actions[(seed + step) % 8]!)];
      const after = changed();
      expect(simulation.compare(before, after).common).toBeGreaterThan(now.event);
      expect(keepsPast(execution, executionOf(after, { limit: Infinity }), now)).toBe(true);
    }
    const code = faultCode(edits, { failures: null, loss: false, duplication: false })!;
    const written = new Function("run", `{ ${code.imports.join()} }`, `return ${code.write("run")}`);
    expect(written(original, simulation).fingerprint).toBe(changed().fingerprint);
    expect(changed().history.some(({ client }) => client === "Guest")).toBe(true);
  },
);

test("a changed past is noticed", () => {
  const { execution, now } = watch(simulate(beats, steady), 35);
  const other = simulate(beats, { ...steady, faults: [isolate("A", { atMs: 5 })] });
  expect(keepsPast(execution, executionOf(other), now)).toBe(false);
});

test("a guest is answered, and a request that cannot be sent is explained", () => {
  const line = { client: "Guest", atMs: 25, at: "A", operation: null };
  const send = (more: object, protocol = beats) =>
    simulate(protocol, { ...steady, requests: [{ ...line, ...more }] });
  expect(send({}).history).toMatchObject([{ kind: "invoke" }, { kind: "ok", result: 2 }]);
  expect(() => send({ at: "Z" })).toThrow("not a node of this run");
  expect(() => send({ client: "B" })).toThrow("has that name");
  expect(() => send({}, { ...beats, onRequest: undefined })).toThrow("takes no requests");
});
