import { deep } from "@lightcone/config/covered";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { toyLibrary } from "../../../test/toy-library.ts";
import { executeChain, type Host } from "../execute-chain.ts";
import type { CellResult, RunRequest } from "../result.ts";
import { attemptChain } from "./attempt-chain.ts";
import type { WorkerPool } from "./worker-pool.ts";
import { executeDivided, type WorkProgress } from "./execute-divided.ts";
import { reachWork, type Reached } from "./reach-work.ts";

const host: Host = { library: toyLibrary, realm: globalThis };

type Division = { readonly size: number; readonly handOver: number; readonly eventsPerPart: number };
const plain: Division = { size: 2, handOver: 5, eventsPerPart: 10 };

const requestOf = (sources: readonly string[], budget = 10_000): RunRequest => ({
  chain: sources.map((source, place) => ({ id: String.fromCharCode(97 + place), source })),
  seed: 1,
  budget,
});

/** Runs a chain with a pool whose helpers all work in this thread, in turn. `log` records what they did. */
async function byCrew(
  request: RunRequest,
  { size, handOver, eventsPerPart }: Division = plain,
  log: string[] = [],
): Promise<{ result: CellResult; progress: WorkProgress[] }> {
  const progress: WorkProgress[] = [];
  const helpers: Reached[] = [];
  const pool: WorkerPool = {
    size,
    attempt: async (answers) => attemptChain(request, host, structuredClone(answers), handOver),
    acquire(answers) {
      const name = `helper ${log.filter((line) => line.startsWith("acquire")).length}`;
      log.push(`acquire ${name}`);
      const reached = reachWork(request, host, structuredClone(answers));
      helpers.unshift(reached!);
      return {
        async compute(from, count) {
          await null; // lets another helper go first
          log.push(`${name}: ${count} from ${from}`);
          return reached!.compute(from, count);
        },
        play: async (round) => structuredClone(reached!.play(structuredClone(round))),
        release: () => void log.push(`release ${name}`),
      };
    },
  };
  const result = await executeDivided(pool, {
    budget: request.budget,
    eventsPerPart,
    onWork: (step) => progress.push(step),
  });
  for (const helper of helpers) helper.leave(); // in reverse order, because they share one realm
  return { result, progress };
}

const total = 'import { total } from "toy";';
const team = 'import { teamTotal, total } from "toy";';
const sources: readonly (readonly string[])[] = [
  [`${total} total(100)`],
  [`${total} const all = total(40);`, `${total} console.log("then"); all + total(60, (n) => n * n)`],
  [`${total} console.log("first"); show(total(50)); console.log(total(3)); show(total(50, () => 1));`],
  [`${total} const factor = Math.random(); total(70, (n) => Math.floor(factor * n))`],
  [`${total} total(30, (n) => total(n))`], // work inside other work
  [`${total} try { total(80) } finally { console.log("at last") }`],
  [
    `${total} try { total(60, (n) => { if (n === 41) throw new Error("at 41"); return n; }) } catch (e) { e.message }`,
  ],
  [`${total} total(60,\n (n) => { if (n > 30) throw new RangeError("at " + n); return n; })`],
  [`${total} [total(0), total(1), total(-1), total(2.5), total(NaN)]`],
  [`${total} for (let i = 0; i < 600; i += 1) console.log(i); total(90)`],
  [`${total} const parts = []; total(20); total(30); undefined.x`],
  [`${team} console.log("first"); show(teamTotal(2)); show(teamTotal(45)); total(40) + teamTotal(33)`],
  [`${team} teamTotal(50,\n (n) => { if (n > 40) throw new RangeError("at " + n); return n; })`],
  [`${team} total(9, (n) => teamTotal(n)) + teamTotal(40, (n) => 7)`],
];

describe("a chain with divided work", () => {
  test("has the same result as an undivided one, however it is divided", async () => {
    const division = fc.record({
      size: fc.integer({ min: 1, max: 5 }),
      handOver: fc.integer({ min: 1, max: 60 }),
      eventsPerPart: fc.integer({ min: 1, max: 80 }),
    });
    const budget = fc.oneof(fc.constant(10_000), fc.nat(250));
    await fc.assert(
      fc.property(fc.constantFrom(...sources), budget, division, async (cells, budget, division) => {
        const request = requestOf(cells, budget);
        expect((await byCrew(request, division)).result).toEqual(executeChain(request, host));
      }),
      { numRuns: deep(15, 400) },
    );
  });

  test("is started, divided among helpers and run again", async () => {
    const log: string[] = [];
    const { result, progress } = await byCrew(requestOf([`${total} total(20)`]), plain, log);
    expect(result).toMatchObject({ outputs: [{ kind: "value", text: "190" }], error: null, events: 39 });
    expect(log).toEqual([
      ...["acquire helper 0", "acquire helper 1", "helper 0: 6 from 4", "helper 1: 6 from 10"],
      ...["helper 0: 4 from 16", "release helper 0", "release helper 1"],
    ]);
    expect(progress).toEqual([
      { work: 0, count: 20, done: 4, text: "6", events: 7 },
      { work: 0, count: 20, done: 10, text: "39", events: 19 },
      { work: 0, count: 20, done: 16, text: "75", events: 31 },
      { work: 0, count: 20, done: 20, text: "70", events: 39 },
    ]);
  });

  test("gives work for a team to all helpers, and does it itself if there is only one", async () => {
    const request = requestOf([`${team} teamTotal(20)`]);
    const expected = { outputs: [{ kind: "value", text: "190" }], error: null, events: 40 };
    const many: string[] = [];
    const one: string[] = [];
    expect((await byCrew(request, { ...plain, size: 3 }, many)).result).toMatchObject(expected);
    expect(many).toEqual(
      ["acquire", "release"].flatMap((verb) => [0, 1, 2].map((i) => `${verb} helper ${i}`)),
    );
    expect((await byCrew(request, { ...plain, size: 1 }, one)).result).toMatchObject(expected);
    expect(one).toEqual([]);
  });

  test("ends at its line if a team uses up the budget", async () => {
    const request = requestOf([`${team}\nteamTotal(1000)`], 100);
    const { result } = await byCrew(request);
    expect(result).toEqual(executeChain(request, host));
    expect(result.error).toMatchObject({ kind: "budget", line: 2 });
  });

  test("has its first results sooner if the work will clearly take long", () => {
    const eventsUntilHandOver = (parts: number) =>
      attemptChain(requestOf([`${total} total(${parts})`], 1e9), host, []).pending!.events;
    expect([100_000, 300_000].map(eventsUntilHandOver)).toEqual([131_071, 16_383]);
  });

  test("does short work itself", async () => {
    const log: string[] = [];
    const { result } = await byCrew(requestOf([`${total} total(20)`]), { ...plain, handOver: 40 }, log);
    expect(result.outputs).toEqual([{ kind: "value", text: "190" }]);
    expect(log).toEqual([]);
  });

  test("stops its helpers when its budget is used up or a part fails", async () => {
    const log: string[] = [];
    const { result } = await byCrew(requestOf([`${total} total(1000)`], 100), plain, log);
    expect(result).toMatchObject({ events: 100, error: { kind: "budget", line: 1 } });
    expect(log.filter((line) => line.includes("from")).length).toBeLessThan(20);

    const failing = `${total} total(1000, (n) => { if (n === 6) throw new Error("six"); return n; })`;
    log.length = 0;
    const { result: failed } = await byCrew(requestOf([failing]), plain, log);
    expect(failed.error).toMatchObject({ kind: "runtime", message: "Error: six", column: 70 });
    expect(log.filter((line) => line.includes("from")).length).toBeLessThan(5);
  });

  test("fails if a helper fails", async () => {
    const request = requestOf([`${total} total(100)`]);
    const released: number[] = [];
    const pool: WorkerPool = {
      size: 3,
      attempt: async (answers) => attemptChain(request, host, answers, 5),
      acquire: () => ({
        compute: async (from) => {
          if (from > 30) throw new Error("the worker is gone");
          return new Promise(() => {});
        },
        release: () => void released.push(1),
      }),
    };
    await expect(executeDivided(pool, { budget: 1_000 })).rejects.toThrow("the worker is gone");
    expect(released).toHaveLength(3);
  });

  test("outputs and events after the interruption of a work do not count", () => {
    const cell = `${total} for (;;) { try { total(100); break; } catch { console.log("caught"); total(5); break; } }`;
    const { result, pending } = attemptChain(requestOf([cell]), host, [], 5);
    expect(pending).toEqual({ work: 0, count: 100, done: 4, text: "6", events: 7 });
    expect(result).toMatchObject({ outputs: [], error: null });
  });

  test("returns null for a chain that does not reach the work", () => {
    expect(reachWork(requestOf([`${total} total(5)`]), host, [{ texts: ["10"], events: 9 }])).toBeNull();
  });
});
