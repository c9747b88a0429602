import type { Execution } from "@lightcone/simulation";
import { linksOf } from "@lightcone/simulation/parts";
import { requestPath } from "./requests.ts";

type Filter = {
  readonly event: (event: number) => boolean;
  readonly envelope: (envelope: number) => boolean;
};

/**
 * Keeps the path of a request, if the execution has it, or else the `chosen` events. With `hidesIdle`, it keeps only the
 * steps that change or violate something.
 */
export function stepFilter(
  execution: Execution,
  hidesIdle: boolean,
  request: string | null,
  chosen: ReadonlySet<number> | null = null,
): Filter {
  const { events, envelopes } = execution;
  const path = request === null ? chosen : requestPath(execution, request);
  const isIdle = (index: number) => {
    const { kind, before, after } = events[index]!;
    return before === after && routine.has(kind) && linksOf(execution).violations[index]!.length === 0;
  };
  const event = (index: number) => (path?.has(index) ?? true) && !(hidesIdle && isIdle(index));
  return { event, envelope: (index) => event(envelopes[index]!.deliveredBy ?? envelopes[index]!.sentBy) };
}

const routine: ReadonlySet<string> = new Set(["message", "timer", "sync"]);
