import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { watchForPauses } from "./pauses.ts";

let page: EventTarget;
let isPressed: boolean;
beforeEach(() => {
  page = new EventTarget();
  isPressed = false;
  vi.useFakeTimers({ toFake: ["setTimeout", "performance"] });
  vi.stubGlobal("addEventListener", page.addEventListener.bind(page));
  vi.stubGlobal("document", { body: { matches: () => isPressed } });
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const send = (type: string) => () => void page.dispatchEvent(new Event(type));
const nothing = () => {};

test.each([
  ["typing", nothing, send("keydown"), nothing],
  ["a composition", send("compositionstart"), nothing, send("compositionend")],
  ["a composition in a field that disappears", send("compositionstart"), nothing, send("focusin")],
  ["a drag", () => (isPressed = true), nothing, () => (isPressed = false)],
])("a pause begins only after %s", async (_, begin, goOn, end) => {
  const onPause = vi.fn();
  const pauses = watchForPauses();
  begin();
  void pauses.next().then(onPause);
  for (let step = 0; step < 10; step++) {
    goOn();
    await vi.advanceTimersByTimeAsync(200);
  }
  expect(onPause).not.toHaveBeenCalled();
  end();
  await vi.advanceTimersByTimeAsync(500);
  expect(onPause).toHaveBeenCalled();
});

test("long work lets a key arrive, and goes on only after the reader has stopped typing", async () => {
  const onStep = vi.fn();
  const { nextStep } = watchForPauses();
  setTimeout(send("keydown"));
  void nextStep().then(onStep);
  await vi.advanceTimersByTimeAsync(350);
  expect(onStep).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(50);
  expect(onStep).toHaveBeenCalledTimes(1);

  await nextStep().then(onStep); // a short step needs no timer
  vi.advanceTimersByTime(50);
  void nextStep().then(onStep);
  expect(vi.getTimerCount(), "a long one does").toBe(1);
});
