import type { CellResult, RunRequest } from "@lightcone/cells/runtime";
import { expect } from "vitest";
import { createHost } from "../src/host.ts";
import type { FromFrame } from "../src/messages.ts";

export const request = (source = "1"): RunRequest => ({
  chain: [{ id: "cell", source }],
  seed: 1,
  budget: 100,
});

/** A clock that the test moves. */
function fakeClock() {
  type Timer = { at: number; callback: () => void };
  let now = 0;
  let timers: Timer[] = [];
  return {
    after(ms: number, callback: () => void) {
      const timer = { at: now + ms, callback };
      timers.push(timer);
      return () => void (timers = timers.filter((other) => other !== timer));
    },
    pass(seconds: number) {
      const end = now + seconds * 1_000;
      for (;;) {
        const [next] = timers.filter(({ at }) => at <= end).sort((a, b) => a.at - b.at);
        if (next === undefined) break;
        timers = timers.filter((timer) => timer !== next);
        now = next.at;
        next.callback();
      }
      now = end;
    },
    isSet: () => timers.length > 0,
  };
}

/** A host with a frame that the test controls. `log` lists what the host did to frames and how runs ended, in order. */
export function stage() {
  const clock = fakeClock();
  const log: string[] = [];
  const sentEntryPoints: unknown[] = [];
  let hear: ((received: unknown) => void) | null = null;
  let isAlive = true;
  const sandbox = createHost({
    open(listener) {
      expect(hear, "one frame at a time").toBeNull();
      log.push("open");
      hear = listener;
      isAlive = true;
      return {
        post(message) {
          if (message.type !== "ping") log.push(message.type);
          else if (isAlive) listener({ type: "pong" });
          if (message.type === "run") sentEntryPoints.push(message.entryPoints);
        },
        close() {
          log.push("close");
          hear = null;
        },
      };
    },
    after: clock.after,
    stallSeconds: 5,
  });
  const say = (received: unknown) => hear?.(received);
  return {
    clock,
    log,
    sentEntryPoints,
    sandbox,
    say: (message: FromFrame) => say(message),
    sayGarbage: say,
    /** The frame no longer answers pings. */
    die: () => void (isAlive = false),
    run(source?: string): Promise<CellResult> {
      const result = sandbox.run(request(source));
      void result.then(({ error }) => log.push(error === null ? "result" : `result: ${error.kind}`));
      return result;
    },
    rerun(): Promise<CellResult> {
      const result = sandbox.rerun(request());
      void result.then(({ error }) => log.push(error === null ? "result" : `result: ${error.kind}`));
      return result;
    },
    /** Waits for promises to settle, and returns what has happened since the last call. */
    async happened() {
      await Promise.resolve();
      await Promise.resolve();
      return log.splice(0).join(", ");
    },
  };
}
