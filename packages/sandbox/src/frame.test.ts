import { afterEach, describe, expect, test } from "vitest";
import { helpersFor, serve } from "./frame.ts";
import { fromFrame, read, type ToFrame } from "./messages.ts";

/** A fake worker, controlled by the test. */
class FakeWorker {
  readonly tasks: unknown[] = [];
  readonly hints: unknown[] = [];
  isTerminated = false;
  onerror: ((event: { message: string }) => void) | null = null;
  private take = (_port: MessagePort) => {};
  /** The port that is sent with its task. */
  readonly port = new Promise<MessagePort>((resolve) => (this.take = resolve));

  postMessage(task: unknown, [port]: MessagePort[] = []) {
    if (port === undefined) return void this.hints.push(task);
    this.tasks.push(task);
    this.take(port);
  }
  terminate() {
    this.isTerminated = true;
  }
}

const request = { chain: [{ id: "a", source: "1" }], seed: 1, budget: 1_000_000 };
const open: MessagePort[] = [];
afterEach(() => open.splice(0).forEach((port) => port.close()));

/** Serves one port. `hears` checks the messages that the page has received so far, which a port delivers in order. */
function stage(spawn = (): FakeWorker => new FakeWorker()) {
  const { port1: page, port2: theirs } = new MessageChannel();
  open.push(page, theirs);
  const workers: FakeWorker[] = [];
  const heard: unknown[] = [];
  let wake = () => {};
  page.onmessage = ({ data }) => {
    heard.push(read(fromFrame, data));
    wake();
  };
  const asked: string[] = [];
  serve(
    theirs,
    (entryPoints) => {
      asked.push(entryPoints.map(({ name }) => name).join());
      const worker = spawn();
      workers.push(worker);
      return worker as unknown as Worker;
    },
    2,
  );
  return {
    workers,
    /** The names of the entry points for each worker that was started. */
    asked,
    post: (message: ToFrame | { type: string }) => page.postMessage(message),
    async hears(...expected: unknown[]) {
      while (heard.length < expected.length) await new Promise<void>((resolve) => (wake = resolve));
      expect(heard.splice(0)).toEqual(expected);
    },
  };
}

const ready = { type: "ready" };
const hint = (chain: readonly unknown[]) => ({ type: "expect", chain });
const value = { type: "output", output: { kind: "value", text: "42" } };
const done = { type: "done", error: null, events: 9 };
const attempt = (answers: readonly unknown[] = [], sentOutputs = 0) => ({
  type: "attempt",
  request,
  answers,
  sentOutputs,
});
/** Returns a function that waits for the next message on a fake worker's port. */
function listen(port: MessagePort | undefined) {
  const heard: unknown[] = [];
  let wake = () => {};
  port!.onmessage = ({ data }) => {
    heard.push(data);
    wake();
  };
  return async () => {
    while (heard.length === 0) await new Promise<void>((resolve) => (wake = resolve));
    return heard.shift();
  };
}

test("WORK-5 a device with little memory has fewer helpers than cores", () => {
  expect(helpersFor({ hardwareConcurrency: 4 })).toBe(4);
  expect(helpersFor({ hardwareConcurrency: 32, deviceMemory: 32 })).toBe(8);
  expect(helpersFor({ hardwareConcurrency: 8, deviceMemory: 2 })).toBe(2);
  expect(helpersFor({ hardwareConcurrency: 8, deviceMemory: 0.5 })).toBe(1);
});

describe("the frame", () => {
  test("MODULE-2 the waiting worker has the entry points of the latest run, and is replaced if a run needs others", async () => {
    const { workers, asked, post, hears } = stage();
    const entryPoints = [{ name: "@toys/dice", code: "function () {}" }];
    await hears(ready);
    for (const wanted of [entryPoints, entryPoints, null, []]) {
      post({ type: "run", request, entryPoints: wanted, stays: false });
      post({ type: "end" });
      await hears(ready);
    }
    expect(asked).toEqual(["", "@toys/dice", "@toys/dice", "@toys/dice", "@toys/dice", "", ""]);
    expect(workers.map((worker) => worker.isTerminated)).toEqual([true, true, true, true, true, true, false]);
  });

  test("RUN-3 a new worker waits from the start and after each run", async () => {
    const { workers, post, hears } = stage();
    await hears(ready);
    expect(workers).toHaveLength(1);
    post({ type: "run", request, entryPoints: [], stays: false });
    post({ type: "end" });
    await hears(ready);
    expect(workers.map((worker) => worker.isTerminated)).toEqual([true, false]);
  });

  test("RUN-6 the next worker hears of the cells of a finished run, but not of a stopped one", async () => {
    const { workers, post, hears } = stage();
    post({ type: "run", request, entryPoints: [], stays: false });
    await hears(ready);
    (await workers[0]!.port).postMessage(done);
    await hears(done);
    post({ type: "end" });
    post({ type: "run", request, entryPoints: null, stays: false });
    post({ type: "end" });
    await hears(ready, ready);
    expect(workers.map(({ hints }) => hints)).toEqual([[hint([])], [hint(request.chain)], [hint([])]]);
  });

  test("PREP-3 the waiting worker and its replacement hear of the expected cells, and get no task", async () => {
    const { workers, post, hears } = stage();
    post({ type: "prepare", rehearsal: null, entryPoints: [], expected: request.chain });
    post({ type: "prepare", rehearsal: null, entryPoints: [{ name: "@toys/dice", code: "function () {}" }] });
    post({ type: "ping" });
    await hears(ready, { type: "pong" });
    expect(workers).toMatchObject([
      { hints: [hint([]), hint(request.chain)], tasks: [] },
      { hints: [hint(request.chain)], tasks: [] },
    ]);
  });

  test("it forwards the messages of the worker until the run ends", async () => {
    const { workers, post, hears } = stage();
    post({ type: "run", request, entryPoints: [], stays: false });
    await hears(ready);
    const port = await workers[0]?.port;
    port?.postMessage({ type: "progress", events: 3 });
    await hears({ type: "progress", events: 3, effort: 3 });
    port?.postMessage(value);
    port?.postMessage(done);
    await hears(value, done);
    post({ type: "end" });
    await hears(ready);
    post({ type: "run", request, entryPoints: [], stays: false });
    const second = await workers[1]?.port;
    second?.postMessage({ type: "progress", events: 1 });
    await hears({ type: "progress", events: 1, effort: 1 });
    post({ type: "end" });
    await hears(ready);
    second?.postMessage({ type: "progress", events: 4 });
    for (let turn = 0; turn < 5; turn += 1) {
      post({ type: "end" });
      await hears(ready);
    }
  });

  test("MSG-1, MSG-2 an invalid message of a worker ends its run", async () => {
    const { workers, post, hears } = stage();
    post({ type: "run", request, entryPoints: [], stays: false });
    await hears(ready);
    (await workers[0]?.port)?.postMessage({ type: "html", html: "<b>" });
    await hears({ type: "crashed", reason: "it sent an invalid message" });
    expect(workers[0]?.isTerminated).toBe(true);
  });

  test("WORK-1 helpers do long work, and the chain runs again with the result", async () => {
    const { workers, post, hears } = stage();
    const pending = { work: 0, count: 8, done: 4, text: "6", events: 70_000 };
    post({ type: "run", request, entryPoints: [], stays: false });
    await hears(ready);
    const first = await workers[0]!.port;
    first.postMessage(value);
    first.postMessage({ type: "pending", pending, events: 70_010 });
    await hears(value, { type: "work", progress: pending });
    expect(workers[0]!.isTerminated).toBe(true);
    expect(workers.slice(1).map(({ tasks }) => tasks)).toEqual([
      [{ type: "help", request, answers: [] }],
      [{ type: "help", request, answers: [] }],
    ]);

    const ports = [await workers[1]!.port, await workers[2]!.port];
    const asked = ports.map(listen);
    expect([await asked[0]!(), await asked[1]!()]).toEqual([
      { from: 4, count: 2 },
      { from: 6, count: 2 },
    ]);
    ports[1]!.postMessage({ type: "progress", events: 40 });
    await hears({ type: "progress", events: 70_010, effort: 40 });
    ports[1]!.postMessage({ type: "progress", events: 30 }); // for its part, after it has reached the work
    await hears({ type: "progress", events: 70_010, effort: 70 });
    ports[1]!.postMessage({ type: "part", part: { kind: "done", text: "13", events: 9 } });
    await hears({ type: "work", progress: { ...pending, done: 6, text: "13", events: 70_009 } });
    ports[0]!.postMessage({ type: "part", part: { kind: "done", text: "9", events: 9 } });
    await hears({ type: "work", progress: { ...pending, done: 8, text: "9", events: 70_018 } });
    expect(workers.map(({ isTerminated }) => isTerminated)).toEqual([true, true, true, false]);

    const answer = { texts: ["6", "13", "9"], events: 70_018 };
    const last = await workers[3]!.port; // WORK-4: the output before the work is not sent again
    expect(workers[3]!.tasks).toEqual([attempt([answer], 1)]);
    last.postMessage(done);
    await hears(done);
  });

  test("WORK-3 a crashed helper ends the run and all its workers, and so does the page", async () => {
    const pending = {
      type: "pending",
      pending: { work: 0, count: 8, done: 1, text: "6", events: 9 },
      events: 9,
    };
    const { workers, post, hears } = stage();
    await hears(ready);
    post({ type: "run", request, entryPoints: [], stays: false });
    (await workers[0]!.port).postMessage(pending);
    await hears({ type: "work", progress: pending.pending });
    workers[1]!.onerror?.({ message: "out of memory" });
    await hears({ type: "crashed", reason: "out of memory" });
    expect(workers.map(({ isTerminated }) => isTerminated)).toEqual([true, true, true]);

    post({ type: "end" });
    post({ type: "run", request, entryPoints: [], stays: false });
    await hears(ready);
    (await workers[3]!.port).postMessage(pending);
    await hears({ type: "work", progress: pending.pending });
    post({ type: "end" });
    await hears(ready);
    expect(workers.map(({ isTerminated }) => isTerminated)).toEqual([...Array(6).fill(true), false]);
  });

  test("TIME-5 the crash of a worker is reported, and the next run gets another worker", async () => {
    const { workers, post, hears } = stage();
    post({ type: "run", request, entryPoints: [], stays: false });
    await hears(ready);
    await workers[0]?.port;
    workers[0]?.onerror?.({ message: "out of memory" });
    await hears({ type: "crashed", reason: "out of memory" });
    expect(workers[0]?.isTerminated).toBe(true);
    post({ type: "end" });
    await hears(ready);
    expect(workers).toHaveLength(2);
  });

  test("TIME-5 messages that a worker sent before its crash are forwarded first, although its error arrives earlier", async () => {
    const { workers, post, hears } = stage();
    post({ type: "run", request, entryPoints: [], stays: false });
    await hears(ready);
    const port = await workers[0]!.port;
    port.postMessage(value);
    workers[0]!.onerror!({ message: "out of memory" });
    port.postMessage(done);
    await hears(value, { type: "crashed", reason: "out of memory" });
  });

  test("TIME-5 if no worker can be started, the page learns that before the reason", async () => {
    const { post, hears } = stage(() => {
      throw new Error("Workers are blocked.");
    });
    await hears(ready);
    post({ type: "run", request, entryPoints: [], stays: false });
    await hears({ type: "blocked" }, { type: "crashed", reason: "Error: Workers are blocked." });
  });

  test("a waiting worker that crashes is replaced without a message", async () => {
    const { workers, post, hears } = stage();
    await hears(ready);
    workers[0]?.onerror?.({ message: "too many workers" });
    post({ type: "run", request, entryPoints: [], stays: false });
    post({ type: "end" });
    await hears(ready);
    expect(workers.map((worker) => worker.tasks)).toEqual([[], [attempt()], []]);
  });

  test("MSG-1 invalid messages of the page are ignored", async () => {
    const { workers, post, hears } = stage();
    await hears(ready);
    post({ type: "reset" });
    post({ type: "run" });
    post({ type: "end" });
    await hears(ready);
    expect(workers.map((worker) => worker.tasks)).toEqual([[], []]);
  });
});

describe("runs that share code", () => {
  const shared = { ...request, sharesCode: true };
  const run = { type: "run", request: shared, entryPoints: [], stays: false };

  /** A frame whose first run waits for the compiler. */
  async function compiling() {
    const frame = stage();
    frame.post(run);
    frame.post({ type: "ping" });
    await frame.hears(ready, { type: "pong" });
    const compiler = frame.workers[1]!;
    return { ...frame, compiler, port: await compiler.port };
  }

  test("CODE-1 each gets a new worker, and its code from one that never runs a cell", async () => {
    const { workers, post, hears, port } = await compiling();
    port.onmessage = ({ data: [{ id }] }) => port.postMessage(`code of ${id}`);
    await workers[0]!.port;
    post({ type: "end" });
    post({ type: "prepare", rehearsal: null, entryPoints: null, shared: [{ id: "other", source: "" }] });
    post(run);
    await hears(ready);
    await workers[2]!.port;
    const tasks = [{ ...attempt(), request: { ...shared, compiled: "code of a" } }];
    expect(workers).toMatchObject([
      { tasks, isTerminated: true },
      { tasks: [{ type: "compile" }], isTerminated: false },
      { tasks, hints: [] },
    ]);
  });

  test("CODE-1 a preparation warms up the next worker, even if that needs other entry points", async () => {
    const { workers, post, hears } = await compiling();
    const entryPoints = [{ name: "@toys/dice", code: "function () {}" }];
    post({ type: "end" });
    post({ type: "prepare", rehearsal: null, entryPoints, expected: [] });
    post({ type: "ping" });
    await hears(ready, { type: "pong" });
    expect(workers.at(-1)).toMatchObject({ hints: [hint([])], isTerminated: false });
  });

  test("CODE-2 if the compiler crashes, the run's own worker compiles", async () => {
    const { workers, compiler } = await compiling();
    compiler.onerror!({ message: "out of memory" });
    expect(workers[0]!.tasks).toEqual([{ ...attempt(), request: shared }]);
  });

  test("CODE-2 a run that ends before it has its code never begins, and the next one has a new compiler", async () => {
    const { workers, post, hears, compiler } = await compiling();
    post({ type: "end" });
    post(run);
    post({ type: "ping" });
    await hears(ready, { type: "pong" });
    expect(compiler.isTerminated).toBe(true);
    expect(workers.flatMap(({ tasks }) => tasks)).toEqual([{ type: "compile" }, { type: "compile" }]);
  });
});
