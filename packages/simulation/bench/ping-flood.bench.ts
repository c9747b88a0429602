/**
 * Five nodes keep 20 messages in flight by returning each one. The kernel is compared with a loop written by hand for
 * this experiment, and with the library simjs.
 *
 * The baseline runs right after the full trace of the previous round, so the garbage collector is still busy with that
 * trace. "baseline again" is the same loop without this burden.
 */
import { race } from "@lightcone/config/bench";
import { flood } from "./flood.ts";
import { handWritten } from "./hand-written.ts";
import { simJs } from "./sim-js.ts";

const events = 300_000;
race(
  {
    baseline: () => handWritten(events),
    simjs: () => simJs(events),
    "baseline again": () => handWritten(events),
    "simulate, no trace": () => flood(events, { trace: false }).metrics.events,
    "simulate, full trace": () => flood(events, { trace: true }).metrics.events,
  },
  { rounds: 9 },
);
