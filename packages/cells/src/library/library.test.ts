// The exports of each package entry are in its index.ts. The modules behind it have their own tests.
import {
  attemptChain,
  executeChain,
  executeDivided,
  type Library,
  type Reached,
  reachWork,
} from "../runtime/index.ts";
import { beforeAll, describe, expect, it } from "vitest";
import { library, names } from "./library.ts";

beforeAll(() => library.load(names));

/** Runs a cell with the library of the course. `progress` has the number of events at each report of progress. */
function run(source: string, budget: number) {
  const progress: number[] = [];
  const host = {
    library: library as Library,
    realm: globalThis,
    onProgress: (spent: number) => progress.push(spent),
  };
  return { progress, ...executeChain({ chain: [{ id: "cell", source }], seed: 1, budget }, host) };
}

describe("the modules for cells", () => {
  it("are the kernel and the entry points of the checkers and the protocols, and all can be imported", () => {
    expect(names.slice(0, 2)).toEqual(["lightcone/simulation", "lightcone/checkers"]);
    for (const name of ["lightcone/checkers/impossibility", "lightcone/protocols/ping"])
      expect(names).toContain(name);
    const imports = names.map((name, place) => `import * as module${place} from "${name}";`).join("\n");
    const modules = names.map((_, place) => `module${place}`).join();
    const { error, outputs } = run(
      `${imports}\n[${modules}].filter((module) => Object.keys(module).length === 0)`,
      1,
    );
    expect(error).toBeNull();
    expect(outputs).toEqual([{ kind: "value", text: "[]" }]);
  });

  it.each([
    ["shareExploration", "lightcone/checkers"],
    ["judging", "lightcone/checkers/judge"],
    ["verbs", "lightcone/checkers/judge"],
  ])("do not offer %s, which only the library needs", (name, module) => {
    expect(run(`import { ${name} } from "${module}"; ${name}`, 1).error?.kind).toBe("name");
  });

  it("do not include entry points that are only for other packages", () => {
    const { error } = run('import { Digest } from "lightcone/simulation/parts"; Digest', 1);
    expect(error?.message).toBe('There is no module "lightcone/simulation/parts" for cells.');
    expect(run('import { a } from "lightcone/protocols/package.json"; a', 1).error?.kind).toBe("name");
  });
});

/** Cells that would run forever, or for much too long. */
const endless = {
  explore: `import { explore } from "lightcone/checkers";
    explore({ initial: [0], next: (state) => [{ label: "more", state: state + 1 }] });`,
  checkLinearizability: `import { checkLinearizability, queue } from "lightcone/checkers";
    const ids = Array.from({ length: 14 }, (_, i) => i);
    const event = (kind, i, operation, at, result = null) =>
      ({ kind, client: "c" + i, id: "o" + i, operation, at, result });
    const enqueue = (i) => ({ f: "enqueue", value: i % 7 });
    const taken = [0, 6, 3, 1, 0, 2, 6, 6];
    checkLinearizability(queue, [
      ...ids.map((i) => event("invoke", i, enqueue(i), i)),
      ...ids.map((i) => event("ok", i, enqueue(i), 20 + i)),
      ...taken.flatMap((value, i) => [
        event("invoke", 50 + i, { f: "dequeue" }, 50 + 2 * i),
        event("ok", 50 + i, { f: "dequeue" }, 51 + 2 * i, value),
      ]),
    ]).kind`,
};

describe("long work", () => {
  it("an endless exploration reports progress, and returns what it has found when its budget is used up", () => {
    const { error, outputs, events, progress } = run(endless.explore, 50_000);
    expect(error).toBeNull();
    expect(outputs).toMatchObject([
      { shown: { data: { verdict: { kind: "unknown", limit: "the cell's budget of events" } } } },
    ]);
    expect(events).toBe(50_000);
    expect(progress.length).toBeGreaterThan(2);
    expect(progress.toSorted((a, b) => a - b)).toEqual(progress);
  });

  it("an exploration within its budget returns the number of its states", () => {
    const counting = `import { explore } from "lightcone/checkers";
      explore({ initial: [0], next: (state) => (state < 999 ? [{ label: "more", state: state + 1 }] : []) }).distinct`;
    expect(run(counting, 10_000).outputs).toEqual([{ kind: "value", text: "1000" }]);
  });

  it("shrinking a failing run and sweeping a suite of checks use the budget too", () => {
    const head = `import { ping } from "lightcone/protocols/ping";
      import { asynchronous, simulate, systemModel } from "lightcone/simulation";
      import { bySweep, shrink } from "lightcone/checkers";
      const model = systemModel({ timing: asynchronous({ medianMs: 20 }) });
      const options = { nodes: 3, model, until: { timeMs: 900 } };`;
    const shrinking = `const small = shrink(simulate(ping({ timeoutMs: 30 }), { ...options, seed: 5 }));
      small.isOutOfBudget && !small.complete && small.after.events < small.before.events`;
    expect(run(`${head}\n${shrinking}`, 500)).toMatchObject({ error: null, outputs: [{ text: "true" }] });
    const sweeping = "bySweep(options, { count: 1000 })(ping({ timeoutMs: 100000 }));";
    expect(run(`${head}\n${sweeping}`, 500).error).toMatchObject({ kind: "budget", line: 6 });
  });

  it("checking a history uses the budget for its configurations", () => {
    const { error } = run(endless.checkLinearizability, 2_000);
    expect(error).toMatchObject({ kind: "budget" });
  });
});

it("a sweep without a callback for progress can be divided among workers", () => {
  const source = `import { ping } from "lightcone/protocols/ping";
    import { asynchronous, sweep, systemModel } from "lightcone/simulation";
    sweep(ping(), { nodes: 3, model: systemModel({ timing: asynchronous({ medianMs: 20 }) }), until: { timeMs: 900 } },
      { from: 1, count: 50 }).runs`;
  const host = { library: library as Library, realm: globalThis };
  const { pending } = attemptChain({ chain: [{ id: "cell", source }], seed: 1, budget: 1e6 }, host, [], 500);
  expect(pending).toMatchObject({ count: 50 });
});

describe("a parallel exploration has the same outputs and events with a team as with one worker", () => {
  const grid = (always: string, limits: string) => `import { explore } from "lightcone/checkers";
    explore({
      initial: [[0, 0, 0, 0]],
      next: (state) => state.flatMap((n, i) => (n < 11 ? [{ label: "up", state: state.with(i, n + 1) }] : [])),
      always: { "is low": (state) => ${always} },
    }, { parallel: true, limits: ${limits} })`;

  it.each([
    ["a complete search", grid("true", "{}"), "done"],
    ["a violation", grid("state[0] + state[1] < 20", "{}"), "failed"],
    ["a limit", grid("true", "{ states: 15_000 }"), "failed"],
  ])("%s", async (_, source, ending) => {
    const request = { chain: [{ id: "cell", source }], seed: 1, budget: 1e6 };
    const host = { library: library as Library, realm: globalThis };
    const members: Reached[] = [];
    const endings = new Set<string>();
    const acquire = (answers) => {
      const member = reachWork(request, host, answers)!;
      members.unshift(member);
      const play = async (round) => {
        const reply = member.play(round);
        if ("kind" in reply) endings.add(reply.kind);
        return reply;
      };
      return { play, compute: () => Promise.reject(new Error("It has no parts.")), release() {} };
    };
    const attempt = async (answers) => attemptChain(request, host, answers, 500);
    const result = await executeDivided({ size: 2, attempt, acquire }, request);
    for (const member of members) member.leave();
    expect([...endings]).toEqual([ending]);
    expect(result.error).toBeNull();
    expect(result).toEqual(executeChain(request, host));
  });
});
