import type { Fault, SimulateOptions } from "@lightcone/simulation";
import type { Rest } from "@lightcone/simulation/parts";
import { leastFailing } from "../minimize.ts";
import type { Search } from "../search.ts";
import { withTimes } from "./earlier.ts";

const unitMs = 100;

/** Shortens a long stall together with the rests of its clients. They would sleep through the end of a shorter stall. */
export function shorterRests(search: Search): void {
  const count = search.current.options.workload?.rests?.length ?? 0;
  for (let place = 0; place < count; place++) {
    const { options } = search;
    const rest = options.workload!.rests![place]!;
    const most = Math.floor((rest.toMs - rest.fromMs - 1) / unitMs);
    if (most > 0)
      leastFailing(0, most, (kept) => search.offer(cutRest(options, rest, (most - kept) * unitMs)));
  }
}

/** Takes time out of a rest and of the faults that span it. Everything after it moves. */
function cutRest(options: SimulateOptions, { fromMs, toMs }: Rest, byMs: number): SimulateOptions {
  const move = (atMs: number) => (atMs < toMs ? atMs : atMs - byMs);
  function shorten(fault: Fault): Fault {
    if (!("forMs" in fault) || !fault.forMs || fault.forMs < toMs - fromMs) return fault;
    const isLater = "on" in fault && "atMs" in fault.on && fault.on.atMs >= toMs;
    return isLater ? fault : { ...fault, forMs: fault.forMs - byMs };
  }
  const moved = withTimes({ ...options, faults: options.faults!.map(shorten) }, move);
  const rests = options.workload!.rests!.map((rest) => ({
    fromMs: move(rest.fromMs),
    toMs: move(rest.toMs),
  }));
  return { ...moved, workload: { ...moved.workload!, rests } };
}
