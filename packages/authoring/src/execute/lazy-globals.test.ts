import { setImmediate } from "node:timers/promises";
import { expect, onTestFinished, test, vi } from "vitest";
import { loadLazyGlobals } from "./lazy-globals.ts";

test("a failure in the background work of a lazy global is not reported, but that of other code is", async () => {
  const reasons: unknown[] = [];
  const report = (reason: unknown) => reasons.push(reason);
  process.on("unhandledRejection", report);
  onTestFinished(() => void process.off("unhandledRejection", report));
  const failLater = (reason: string) => void Promise.resolve().then(() => Promise.reject(reason));
  const load = vi.fn(() => failLater("the global"));

  loadLazyGlobals(Object.defineProperty({}, "Client", { get: load }));
  failLater("a cell");
  await setImmediate();

  expect(load).toHaveBeenCalledOnce();
  expect(reasons).toEqual(["a cell"]);
});
