import { expect, test } from "vitest";
import { stage } from "../test/fake-host.ts";
import type { FromFrame } from "./messages.ts";

const ready: FromFrame = { type: "ready" };
const begun: FromFrame = { type: "progress", events: 0, effort: 0 };
const done: FromFrame = { type: "done", error: null, events: 9 };
const value = (text: string): FromFrame => ({ type: "output", output: { kind: "value", text } });

/** A run has just reached its time limit, and the document has replaced its worker. */
async function afterTimeout() {
  const scene = stage();
  void scene.run();
  [ready, begun].forEach(scene.say);
  scene.clock.pass(5);
  scene.say(ready);
  expect(await scene.happened()).toBe("open, run, end, result: timeout");
  return scene;
}

test.each([0, 1, 600])("TIME-6 a run works %d s after its document died", async (seconds) => {
  const { run, say, die, clock, happened, sentEntryPoints } = await afterTimeout();
  die();
  clock.pass(seconds);
  void run();
  clock.pass(2.5);
  [ready, begun, done].forEach(say);
  expect(await happened()).toBe("run, close, open, run, end, result");
  expect(sentEntryPoints).toEqual([[], null, []]);
});

test.each([0, 2, 3.5])(
  "TIME-6 a run survives if the earlier worker ends the document %d s later",
  async (seconds) => {
    const { run, say, die, clock, happened } = await afterTimeout();
    const result = run();
    [begun, value("a")].forEach(say);
    clock.pass(seconds);
    die();
    clock.pass(2.5);
    [ready, begun, value("a"), value("b"), done].forEach(say);
    expect(await happened()).toBe("run, close, open, run, end, result");
    expect((await result).outputs).toMatchObject([{ text: "a" }, { text: "b" }]);
  },
);

test("TIME-6 a run survives if the new document dies too, while it loads", async () => {
  const { run, say, die, clock, happened } = await afterTimeout();
  die();
  void run();
  clock.pass(8);
  [ready, begun, done].forEach(say);
  expect(await happened()).toBe("run, close, open, close, open, run, end, result");
});

test("TIME-6 a second endless loop is not repeated", async () => {
  const { run, say, clock, happened } = await afterTimeout();
  void run();
  say(begun);
  clock.pass(5);
  expect(await happened()).toBe("run, end, result: timeout");
});

test("TIME-6 a run that ends its own document is not repeated", async () => {
  const { run, say, die, clock, happened } = await afterTimeout();
  clock.pass(5);
  void run();
  say(begun);
  die();
  clock.pass(60);
  expect(await happened()).toBe("run, end, close, result: timeout");
});
