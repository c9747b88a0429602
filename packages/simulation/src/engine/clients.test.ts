import { covered, deep } from "@lightcone/config/covered";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  asynchronous,
  cleverClients,
  closedLoop,
  constant,
  defineProtocol,
  effects,
  links,
  lossy,
  openLoop,
  scripted,
  simulate,
  type SimulateOptions,
  synchronous,
  systemModel,
} from "../index.ts";

const { reply, refuse, invoke, complete } = effects<{ type: "None" }>();

/** An unreplicated register at every node, which returns the last value written to that node. */
const register = defineProtocol<number, { type: "None" }>({
  name: "register",
  init: () => [0],
  onMessage: { None: (state) => [state] },
  onTimer: {},
  onRequest(state, { id, operation }) {
    const asked = operation as { f: string; value?: number };
    if (asked.f === "read") return [state, reply(id, state)];
    return asked.value! < 0 ? [state, refuse(id, "negative")] : [asked.value!, reply(id, null)];
  },
});

const mix = [
  { operation: { f: "read" } },
  { operation: (n: number) => ({ f: "write", value: n % 5 === 0 ? -n : n }), weight: 2 },
];
const model = systemModel({ timing: synchronous({ deltaMs: 5 }) });
const run = (options: Partial<SimulateOptions>) =>
  simulate(register, { nodes: 3, model, until: { timeMs: 60_000 }, ...options });

describe("clients", () => {
  it("C1 every operation begins once and ends at most once, as ok, fail or info", async () => {
    await fc.assert(
      fc.property(fc.nat(), fc.boolean(), fc.nat({ max: 3 }), (seed, isLossy, retries) => {
        const common = { clients: 3, operations: 12, mix, timeoutMs: 30, retries };
        const workload =
          seed % 2 === 0 ? closedLoop(common) : openLoop({ ...common, every: { exponentialMs: 8 } });
        const links = isLossy ? { links: lossy({ probability: 0.3 }) } : {};
        const { history } = run({
          seed,
          workload,
          model: systemModel({ timing: asynchronous({ medianMs: 8 }), ...links }),
        });
        const invoked = history.filter(({ kind }) => kind === "invoke").map(({ id }) => id);
        const ended = history.filter(({ kind }) => kind !== "invoke").map(({ id }) => id);
        expect(invoked).toHaveLength(36);
        expect(new Set(invoked).size).toBe(36);
        expect(ended.toSorted()).toEqual(invoked.toSorted()); // the run is long enough for all operations to end
      }),
      { numRuns: deep(40, 400) },
    );
    covered({ seeds: deep(40, 400) });
  });

  it("C1 a reply to a corrupted id reaches no client and ends no operation", () => {
    const unworried = defineProtocol<number, { type: "None" }>({
      ...register,
      onRequest: (count, { id }) => [count + 1, reply(id, count)],
    });
    const garbling = links({ corruption: 0.3, checksum: false });
    for (let seed = 0; seed < 20; seed++) {
      const { history } = simulate(unworried, {
        nodes: 2,
        seed,
        model: systemModel({ timing: synchronous({ deltaMs: 5 }), links: garbling }),
        workload: closedLoop({ clients: 2, operations: 20, mix, timeoutMs: 30 }),
      });
      expect(history.some(({ kind }) => kind === "info")).toBe(true);
    }
  });

  it("C1 properties see a request as a request", () => {
    const kinds = new Set<string>();
    const watched = defineProtocol<number, { type: "None" }>({
      ...register,
      onStep: { "an event has a kind": (_, { kind }) => kinds.add(kind).size > 0 },
    });
    const workload = closedLoop({ clients: 1, operations: 3, mix, timeoutMs: 30 });
    simulate(watched, { nodes: 1, model, workload });
    expect([...kinds]).toEqual(["request"]);
  });

  it("C2 an operation that timed out is info, whether or not it happened", () => {
    const workload = closedLoop({ clients: 1, operations: 40, mix, timeoutMs: 30 });
    const { history } = run({
      workload,
      model: systemModel({ timing: synchronous({ deltaMs: 5 }), links: lossy({ probability: 0.4 }) }),
    });
    const kinds = new Set(history.map(({ kind }) => kind));
    expect(kinds).toEqual(new Set(["invoke", "ok", "fail", "info"]));
  });

  it("C3 a retry goes to the next node with the same id", () => {
    const workload = closedLoop({ clients: 1, operations: 3, mix, timeoutMs: 30, retries: 4 });
    const { trace, names } = run({
      seed: 5,
      workload,
      model: systemModel({ timing: synchronous({ deltaMs: 5 }), links: lossy({ probability: 0.6 }) }),
    });
    const requests = trace.envelopes.message.flatMap((message, i) => {
      const { type, id } = message as { type: string; id: string };
      return type === "Request" ? [`${id} to ${names[trace.envelopes.to.at(i)]}`] : [];
    });
    expect(requests.slice(0, 4)).toMatchInlineSnapshot(`
      [
        "c1-1 to A",
        "c1-1 to B",
        "c1-1 to C",
        "c1-2 to A",
      ]
    `);
  });

  it("C4 a closed loop has one open operation at a time, an open loop has several", () => {
    const most = (workload: ReturnType<typeof closedLoop>) => {
      let open = 0;
      let highest = 0;
      for (const { kind } of run({ workload }).history) {
        open += kind === "invoke" ? 1 : -1;
        highest = Math.max(highest, open);
      }
      return highest;
    };
    expect(most(closedLoop({ clients: 1, operations: 50, mix }))).toBe(1);
    expect(most(openLoop({ clients: 1, operations: 50, mix, every: { afterMs: 1 } }))).toBeGreaterThan(2);
  });

  it("C5 a clever client follows handlers of its own", () => {
    const asking = effects<{ type: "Ask" } | { type: "Answer"; value: number }>();
    type Told = { readonly type: "Ask" } | { readonly type: "Answer"; readonly value: number };
    const server = defineProtocol<number, Told>({
      name: "server",
      init: () => [7],
      onMessage: {
        Ask: (state, _, { from }) => [state, asking.send(from, { type: "Answer", value: state })],
        Answer: (state) => [state],
      },
      onTimer: {},
    });
    const needsTwo = defineProtocol<number, Told>({
      name: "waits for two equal answers",
      init: ({ cluster }) => [0, invoke("q", "ask") as never, ...asking.broadcast(cluster, { type: "Ask" })],
      onMessage: {
        Ask: (state) => [state],
        Answer: (state, { value }) => (state === 1 ? [2, complete("q", "ok", value) as never] : [state + 1]),
      },
      onTimer: {},
    });
    const { history } = simulate(server, {
      nodes: 3,
      model,
      workload: cleverClients({ clients: 1, protocol: needsTwo }),
    });
    expect(history.map(({ kind, result }) => [kind, result])).toEqual([
      ["invoke", null],
      ["ok", 7],
    ]);
  });

  const line = (client: string, atMs: number, at = "A") => ({ client, atMs, at, operation: { f: "read" } });

  it("C7 clients follow a script exactly, with one operation at a time if they take turns", () => {
    const lines = [line("Ann", 10), line("Eve", 11, "C"), line("Ann", 12, "B")];
    const told = (inTurn: boolean) =>
      run({
        workload: scripted(lines, { inTurn }),
        model: systemModel({
          timing: synchronous({ deltaMs: 5 }),
          links: links({ latency: constant({ ms: 5 }) }),
        }),
      }).history.map(({ at, kind, id }) => `${at / 1000} ${kind} ${id}`);
    expect(told(false)).toMatchInlineSnapshot(`
      [
        "10 invoke Ann-1",
        "11 invoke Eve-2",
        "12 invoke Ann-3",
        "20 ok Ann-1",
        "21 ok Eve-2",
        "22 ok Ann-3",
      ]
    `);
    expect(told(true)).toMatchInlineSnapshot(`
      [
        "10 invoke Ann-1",
        "11 invoke Eve-1",
        "20 ok Ann-1",
        "20 invoke Ann-2",
        "21 ok Eve-1",
        "30 ok Ann-2",
      ]
    `);
  });

  it("C7 an invalid script is refused", () => {
    const refused = (lines: unknown, options: object = {}) => {
      try {
        scripted(lines as never, options);
      } catch (error) {
        return (error as Error).message;
      }
      return null;
    };
    expect([
      refused({ client: "Ann" }),
      refused([line("Ann", 1), { client: "Ann", atMs: 2 }]),
      refused([line("Ann", -1)]),
      refused([], { retires: 2 }),
      refused([], { patienceMs: 0 }),
    ]).toMatchInlineSnapshot(`
      [
        "scripted takes a list of requests: [{ client: "Ann", atMs: 10, at: "A", operation: { f: "read" } }].",
        "Line 2 of the script needs the names of a client and of the node that it asks, such as client: "Ann", at: "A".",
        "Line 1 of the script: atMs is -1: give a finite number, zero or more.",
        "scripted has no "retires": did you mean "retries"? Use one of patienceMs, retries, inTurn.",
        "scripted({ patienceMs }) is 0: give a finite number, at least 0.001.",
      ]
    `);
  });

  it("C6 adding a client does not change the draws of the others", () => {
    const of = (clients: number) =>
      run({ workload: closedLoop({ clients, operations: 10, mix }) }).history.filter(
        ({ client }) => client === "c1",
      );
    expect(of(3)).toEqual(of(1));
  });
});
