import { describe, expect, test } from "vitest";
import { request, stage } from "../test/fake-host.ts";
import { limits } from "./limits.ts";
import type { FromFrame } from "./messages.ts";

const ready: FromFrame = { type: "ready" };
const begun: FromFrame = { type: "progress", events: 0, effort: 0 };
const done: FromFrame = { type: "done", error: null, events: 9 };
const value: FromFrame = { type: "output", output: { kind: "value", text: "42" } };

const part = { work: 0, count: 20, done: 10, text: "39", events: 19 };

describe("a run", () => {
  test("RUN-1 loads the document once, and resolves with the results of the worker", async () => {
    const { sandbox, run, say, happened } = stage();
    expect(await happened()).toBe("");
    const first = run();
    expect(await happened()).toBe("open");
    say(ready);
    expect(await happened()).toBe("run");
    say(value);
    say(done);
    expect(await first).toEqual({
      cell: "cell",
      outputs: [{ kind: "value", text: "42" }],
      error: null,
      events: 9,
    });
    expect(await happened()).toBe("end, result");
    say(ready);
    void run();
    expect(await happened()).toBe("run");
    sandbox.dispose();
    expect(await happened()).toBe("close, result: stopped");
  });

  test("MODULE-1 sends the entry points only if the document does not have them", () => {
    const { sandbox, say, sayGarbage, sentEntryPoints } = stage();
    const dice = (code: string) => [{ name: "dice", code }];
    const runWith = (code: string) => {
      void sandbox.run(request(), {}, dice(code));
      say(ready);
      say(done);
    };
    for (const code of ["old", "old", "new", "new"]) runWith(code);
    sayGarbage("removes the document");
    runWith("new");
    expect(sentEntryPoints).toEqual([dice("old"), null, dice("new"), null, dice("new")]);
  });

  test("RUN-1 reports outputs and progress immediately", () => {
    const { sandbox, say } = stage();
    const reported: unknown[] = [];
    void sandbox.run(request(), {
      onProgress: (...progress) => reported.push(progress),
      onOutput: (output) => reported.push(output.kind),
    });
    say(ready);
    say({ type: "progress", events: 3, effort: 3, status: "3 states, depth 1" });
    say(value);
    say({ type: "progress", events: 3, effort: 3 });
    say({ type: "progress", events: 3, effort: 3, plays: 12 });
    expect(reported).toEqual([[3, "3 states, depth 1", undefined], "value", [3, undefined, 12]]);
  });

  test("STAY-1 that stays does not end its worker before the next one, but a stop does", async () => {
    const { rerun, sandbox, say, happened, clock } = stage();
    void rerun();
    say(ready);
    say(value);
    say(done);
    expect(await happened()).toBe("open, run, result");
    expect(clock.isSet()).toBe(false);
    void rerun();
    expect(await happened()).toBe("run");
    sandbox.stop();
    expect(await happened()).toBe("end, result: stopped");
    say(ready);
    void rerun();
    say(begun);
    clock.pass(6);
    expect(await happened()).toBe("run, end, result: timeout");
  });

  test("WORK-2 reports the parts of long work as they are finished", () => {
    const { sandbox, say } = stage();
    const reported: unknown[] = [];
    void sandbox.run(request(), { onWork: (progress) => reported.push(progress) });
    say(ready);
    say({ type: "work", progress: part });
    say({ type: "work", progress: { ...part, done: 20, text: "70" } });
    expect(reported).toEqual([part, { ...part, done: 20, text: "70" }]);
  });

  test("RUN-1 keeps the position of the worker's error, and the outputs before it", async () => {
    const { run, say } = stage();
    const result = run();
    const error = {
      kind: "runtime",
      cell: "ancestor",
      line: 2,
      column: 5,
      message: "No.",
      hint: null,
    } as const;
    say(ready);
    say(value);
    say({ type: "done", error, events: 1 });
    expect(await result).toMatchObject({ outputs: [{ text: "42" }], error });
  });

  test("RUN-1 begins once, even if the document says several times that it is ready", async () => {
    const { run, say, happened } = stage();
    void run();
    say(ready);
    say(ready);
    expect(await happened()).toBe("open, run");
  });

  test("RUN-2 stops the current run", async () => {
    const { run, say, happened } = stage();
    void run();
    say(ready);
    say(value);
    void run();
    expect(await happened()).toBe("open, run, end, result: stopped");
    say(value); // late messages of the first run are ignored
    say(ready);
    say(done);
    expect(await happened()).toBe("run, end, result");
  });

  test("RUN-2 replaces a run that still waits for the document", async () => {
    const { run, say, happened } = stage();
    void run();
    void run();
    say(ready);
    expect(await happened()).toBe("open, run, result: stopped");
  });

  test("RUN-4 works again after `dispose`", async () => {
    const { sandbox, run, say, happened } = stage();
    void run();
    sandbox.dispose();
    void run();
    say(ready);
    expect(await happened()).toBe("open, close, open, run, result: stopped");
  });

  test("MSG-1 with an invalid request is refused before it reaches the frame", async () => {
    const { run, happened } = stage();
    const result = run("x".repeat(limits.size));
    expect(await result).toMatchObject({ cell: "cell", error: { kind: "crashed", line: null } });
    expect(await happened()).toBe("result: crashed");
  });
});
