import { expect, test, vi } from "vitest";
import { createWatchdog } from "./watchdog.ts";

test("the document may be silent for the whole allowed time, and an answer renews it", () => {
  vi.useFakeTimers();
  const after = (ms: number, callback: () => void) => {
    const timer = setTimeout(callback, ms);
    return () => clearTimeout(timer);
  };
  const onSilence = vi.fn();
  const watchdog = createWatchdog(after, () => {});
  watchdog.start(10, onSilence);
  vi.advanceTimersByTime(10_000);
  watchdog.reset();
  vi.advanceTimersByTime(10_000);
  expect(onSilence).not.toHaveBeenCalled();
  vi.advanceTimersByTime(1_000);
  expect(onSilence).toHaveBeenCalledOnce();
});
