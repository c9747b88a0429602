import { afterEach, describe, expect, test, vi } from "vitest";
import { serve } from "./frame.ts";
import { fromFrame, read, type ToFrame } from "./messages.ts";
import { longestRehearsalMs } from "./rehearsals.ts";

/** A fake worker, controlled by the test. It records the requests that it received, on itself and on its port. */
class FakeWorker {
  readonly asked: unknown[] = [];
  port: MessagePort | null = null;
  isTerminated = false;
  onerror: ((event: { message: string }) => void) | null = null;

  postMessage(task: unknown, [port]: MessagePort[] = []) {
    if (port === undefined) return; // only a hint
    this.asked.push(task);
    this.port = port;
    port.onmessage = ({ data }) => this.asked.push(data);
  }
  terminate() {
    this.isTerminated = true;
  }
  say(...messages: readonly unknown[]) {
    for (const message of messages) this.port!.postMessage(message);
  }
}

const open: MessagePort[] = [];
afterEach(() => open.splice(0).forEach((port) => port.close()));

/** Waits until the ports have delivered all messages, including answers. */
async function delivered() {
  for (let turn = 0; turn < 20; turn += 1) await new Promise((resolve) => setImmediate(resolve));
}

function stage() {
  const { port1: page, port2: theirs } = new MessageChannel();
  open.push(page, theirs);
  const workers: FakeWorker[] = [];
  const heard: unknown[] = [];
  page.onmessage = ({ data }) => heard.push(read(fromFrame, data));
  serve(
    theirs,
    () => {
      const worker = new FakeWorker();
      workers.push(worker);
      return worker as unknown as Worker;
    },
    2,
  );
  return {
    workers,
    async post(message: ToFrame) {
      page.postMessage(message);
      await delivered();
    },
    async says(worker: number, ...messages: readonly unknown[]) {
      workers[worker]!.say(...messages);
      await delivered();
    },
    heard: () => heard.splice(0),
  };
}

const requestOf = (source: string) => ({ chain: [{ id: "a", source }], seed: 1, budget: 100 });
const rerun = (source: string, code = ""): ToFrame => ({
  type: "run",
  request: requestOf(source),
  entryPoints: code === "" ? [] : [{ name: "toy", code }],
  stays: true,
});
const run = (source: string): ToFrame => ({
  type: "run",
  request: requestOf(source),
  entryPoints: [],
  stays: false,
});
const output = { type: "output", output: { kind: "value", text: "42" } };
const done = { type: "done", error: null, events: 9 };

describe("STAY-1 a worker stays for the next `rerun`", () => {
  test("which it receives on its port, while another worker waits for an ordinary run", async () => {
    const { workers, post, says, heard } = stage();
    await post(rerun("1"));
    await says(0, output, done);
    expect(heard()).toEqual([{ type: "ready" }, output, done]);
    await post(rerun("2"));
    expect(workers[0]!.asked).toEqual([
      { type: "stay", request: requestOf("1") },
      { request: requestOf("2") },
    ]);
    await says(0, output, done);
    expect(heard()).toEqual([output, done]);
    expect(workers.map(({ asked }) => asked.length)).toEqual([2, 0]);
  });

  test("STAY-2 also during a run with `keepsWarmWorker`, which gets a new worker", async () => {
    const { workers, post, says } = stage();
    await post(rerun("1"));
    await says(0, done);
    await post({ ...run("2"), keepsWarmWorker: true });
    await says(1, done);
    await post({ type: "end" });
    await post(rerun("3"));
    expect(workers[0]!.asked).toEqual([
      { type: "stay", request: requestOf("1") },
      { request: requestOf("3") },
    ]);
    expect(workers[1]!.asked).toMatchObject([{ type: "attempt", request: requestOf("2") }]);
    expect(workers.map(({ isTerminated }) => isTerminated)).toEqual([false, true, false]);
  });

  test("STAY-2 and starts during such a run, so that the waiting worker is left for the next one", async () => {
    const { workers, post, says } = stage();
    await post({ ...run("1"), keepsWarmWorker: true });
    expect(workers.map(({ asked }) => asked.length)).toEqual([1, 0]);
    await says(0, done);
    await post({ type: "end" });
    await post(rerun("2"));
    expect(workers.map(({ asked }) => asked)).toMatchObject([[{ type: "attempt" }], [{ type: "stay" }], []]);
  });

  test("STAY-2 and is replaced if it crashes before its first run", async () => {
    const { workers, post, says, heard } = stage();
    await post({ ...run("1"), keepsWarmWorker: true });
    workers[1]!.onerror!({ message: "out of memory" });
    await says(0, done);
    await post({ type: "end" });
    await post(rerun("2"));
    expect(heard()).toEqual([{ type: "ready" }, done, { type: "ready" }]);
    expect(workers.map(({ asked }) => asked)).toMatchObject([[{ type: "attempt" }], [], [{ type: "stay" }]]);
  });

  test("STAY-2 until a run comes that does not use it, or that needs other entry points", async () => {
    for (const next of [run("2"), rerun("2", "function () {}")]) {
      const { workers, post, says } = stage();
      await post(rerun("1"));
      await says(0, done);
      await post(next);
      expect(workers[0]!.isTerminated).toBe(true);
      expect(workers.filter(({ asked }) => asked.length > 0)).toHaveLength(2);
    }
  });

  test("STAY-2 until a run is ended, and its later messages are ignored", async () => {
    const { workers, post, says, heard } = stage();
    await post(rerun("1"));
    await post({ type: "end" });
    await says(0, output, done);
    expect(workers[0]!.isTerminated).toBe(true);
    expect(heard()).toEqual([{ type: "ready" }, { type: "ready" }]);
    await post(rerun("2"));
    expect(workers[1]!.asked).toEqual([{ type: "stay", request: requestOf("2") }]);
  });

  test("STAY-2 and is replaced after a crash, during a run or between two", async () => {
    const { workers, post, says, heard } = stage();
    await post(rerun("1"));
    workers[0]!.say(output);
    workers[0]!.onerror!({ message: "out of memory" });
    await delivered();
    expect(heard()).toEqual([{ type: "ready" }, output, { type: "crashed", reason: "out of memory" }]);
    await post({ type: "end" });
    await post(rerun("2"));
    await says(1, done);
    heard();
    workers[1]!.onerror!({ message: "later" });
    await post(rerun("3"));
    await says(2, done);
    expect(heard()).toEqual([done]);
  });

  test("STAY-3 and passes long work to other workers, which do not repeat its outputs", async () => {
    const { workers, post, says, heard } = stage();
    await post(rerun("1"));
    const pending = { work: 0, count: 20, done: 1, text: "0", events: 10 };
    await says(0, output, { type: "pending", pending, events: 10 });
    expect(workers[0]!.isTerminated).toBe(true);
    const [other] = workers.filter(({ asked }) => asked.length > 0 && asked !== workers[0]!.asked);
    expect(other!.asked).toEqual([{ type: "attempt", request: requestOf("1"), answers: [], sentOutputs: 1 }]);
    other!.say(done);
    await delivered();
    expect(heard()).toEqual([{ type: "ready" }, output, done]);
  });
});

describe("PREP-2 a rehearsal", () => {
  const rehearse = (source: string): ToFrame => ({
    type: "prepare",
    rehearsal: requestOf(source),
    entryPoints: [],
  });
  afterEach(() => vi.useRealTimers());
  const useClock = () => vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });

  test("runs in the worker of the next `rerun`, and the page hears nothing of it", async () => {
    const { workers, post, says, heard } = stage();
    await post(rehearse("1"));
    await says(0, output, done);
    expect(heard()).toEqual([{ type: "ready" }]);
    await post(rerun("2"));
    await says(0, output, done);
    expect(workers[0]!.asked).toEqual([
      { type: "stay", request: requestOf("1") },
      { request: requestOf("2") },
    ]);
    expect(heard()).toEqual([output, done]);
  });

  test("RUN-3 never shares its worker with an ordinary run, such as a check", async () => {
    useClock();
    const { workers, post, says } = stage();
    await post(rehearse("1"));
    await says(0, done);
    vi.runAllTimers();
    expect(workers).toHaveLength(2);
    await post(run("2"));
    expect(workers[0]!.isTerminated).toBe(true);
    expect(workers[1]!.asked).toMatchObject([{ type: "attempt", request: requestOf("2") }]);
  });

  test("gives way to a run at once, and so does the one that waits", async () => {
    useClock();
    const { workers, post } = stage();
    await post(rehearse("1"));
    await post(rehearse("2"));
    await post(rerun("3"));
    vi.runAllTimers();
    await delivered();
    expect(workers.map(({ isTerminated }) => isTerminated)).toEqual([true, false]);
    expect(workers[1]!.asked).toEqual([{ type: "stay", request: requestOf("3") }]);
  });

  test("is ended if it takes long, and then only the newest one follows", async () => {
    useClock();
    const { workers, post } = stage();
    for (const source of ["1", "2", "3"]) await post(rehearse(source));
    vi.advanceTimersByTime(longestRehearsalMs);
    expect(workers.map(({ isTerminated }) => isTerminated)).toEqual([true, false]);
    expect(workers[1]!.asked).toEqual([{ type: "stay", request: requestOf("3") }]);
  });
});
