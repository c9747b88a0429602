import type { RunRequest } from "@lightcone/cells/runtime";
import type { FromFrame } from "./messages.ts";
import type { Run } from "./run.ts";

/**
 * A rehearsal is a run that nobody waits for, and whose messages are discarded. Afterwards, the warm worker has compiled
 * the code of the chain and remembers the values of its cells.
 */
export type Rehearsals = {
  /** Starts a rehearsal after the current one. Only the newest one waits. */
  add(request: RunRequest): void;
  /** Ends the current rehearsal with its worker, and forgets the waiting one. */
  cancel(): void;
};

/** A rehearsal that takes longer is not worth its energy (milliseconds). */
export const longestRehearsalMs = 2_000;

export function openRehearsals(
  start: (request: RunRequest, send: (message: FromFrame) => void) => Run,
  onIdle: () => void,
): Rehearsals {
  let endCurrent: (() => void) | null = null;
  let waiting: RunRequest | null = null;

  function beginNext() {
    const request = waiting;
    cancel();
    if (request === null) return onIdle();
    let timer = setTimeout(beginNext, longestRehearsalMs);
    const run = start(request, ({ type }) => {
      if (type !== "done" && type !== "crashed") return;
      clearTimeout(timer);
      timer = setTimeout(beginNext); // a run may crash before `start` has returned
    });
    endCurrent = () => {
      clearTimeout(timer);
      run.end();
    };
  }

  function cancel() {
    endCurrent?.();
    endCurrent = waiting = null;
  }

  return {
    cancel,
    add(request) {
      waiting = request;
      if (endCurrent === null) beginNext();
    },
  };
}
