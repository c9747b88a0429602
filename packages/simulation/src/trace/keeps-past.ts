import { isCut } from "./end-of-run.ts";
import type { Execution } from "./execution.ts";

/**
 * Whether two runs have the same events up to an instant. A weaker model can break this, and so can the loss of a message
 * that held up others on a FIFO link.
 */
export function keepsPast(
  before: Execution,
  after: Execution,
  now: { readonly micros: number; readonly event: number },
): boolean {
  const shift = (before.skipped ?? 0) - (after.skipped ?? 0);
  const first = Math.max(before.carried ?? 0, (after.carried ?? 0) - shift);
  const last = isCut(after) ? Math.min(now.event, after.events.length - 1 - shift) : now.event;
  for (let event = first; event <= last; event++)
    if (identifyEvent(before, event) !== identifyEvent(after, event + shift)) return false;
  return (after.events[now.event + shift + 1]?.at ?? Infinity) >= Math.floor(now.micros);
}

/** Handlers are pure, so equal causes in the same order give equal states. */
function identifyEvent({ events, envelopes }: Execution, event: number): string {
  const step = events[event];
  const received = envelopes[step?.envelope ?? -1];
  return [step?.kind, step?.at, step?.node, step?.timer, received?.from, received?.nth].join();
}
