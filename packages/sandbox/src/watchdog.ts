/** Calls back after this many milliseconds, unless the returned function was called first. */
export type After = (ms: number, callback: () => void) => () => void;

/** Notices that the process of a document has ended. Browsers have no event for that. */
export type Watchdog = {
  /** Pings the document until `stop`, and calls `onSilence` if it does not answer for this long. */
  start(seconds: number, onSilence: () => void): void;
  /** The document has sent a message. */
  reset(): void;
  stop(): void;
  /** Whether the answer to a ping is overdue. */
  isOverdue(): boolean;
};

/** Silence is counted in pings, so that a page that was busy or asleep does not blame the document. */
const pingsPerSecond = 2;

export function createWatchdog(after: After, ping: () => void): Watchdog {
  let unanswered = 0;
  let cancel = () => {};
  const stop = () => {
    cancel();
    unanswered = 0;
  };
  return {
    start(seconds, onSilence) {
      const wait = () => void (cancel = after(1_000 / pingsPerSecond, check));
      const check = () => {
        if (unanswered >= seconds * pingsPerSecond) return onSilence();
        unanswered += 1;
        wait();
        ping();
      };
      stop();
      wait();
    },
    reset: () => void (unanswered = 0),
    stop,
    isOverdue: () => unanswered > 1,
  };
}
