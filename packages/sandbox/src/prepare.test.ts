import { expect, test } from "vitest";
import { request, stage } from "../test/fake-host.ts";

const ready = { type: "ready" } as const;

test("PREP-1 a preparation opens the document and sends the entry points, so the run does neither", async () => {
  const { sandbox, say, rerun, happened, sentEntryPoints } = stage();
  sandbox.prepare([], { rehearsal: request() });
  say(ready);
  expect(await happened()).toBe("open, prepare");
  void rerun();
  expect(await happened()).toBe("run");
  expect(sentEntryPoints).toEqual([null]);
});

test("PREP-1 a run replaces a preparation that waits, and none begins during a run", async () => {
  const { sandbox, say, run, happened } = stage();
  sandbox.prepare([], { rehearsal: request() });
  void run();
  say(ready);
  sandbox.prepare([], { rehearsal: request() });
  say({ type: "done", error: null, events: 0 });
  say(ready);
  expect(await happened()).toBe("open, run, end, result");
});

test("PREP-1 a run has its whole time limit for a document that a preparation has opened", async () => {
  const { sandbox, clock, run, happened } = stage();
  sandbox.prepare();
  clock.pass(19);
  void run();
  clock.pass(19);
  expect(await happened()).toBe("open");
  clock.pass(1);
  expect(await happened()).toContain("close");
});
