/**
 * Five nodes keep 20 messages in flight by returning each one. The kernel is compared with a loop written by hand for
 * this experiment, and with the library simjs.
 *
 * The first row runs right after the full trace of the previous round, while the garbage collector is still busy with that
 * trace. It shows this cost, and keeps it out of the baseline.
 */
import { race } from "@lightcone/config/bench";
import { flood } from "./flood.ts";
import { handWritten } from "./hand-written.ts";
import { simJs } from "./sim-js.ts";

const events = 300_000;
race(
  {
    "the loop after a trace": () => handWritten(events),
    simjs: () => simJs(events),
    baseline: () => handWritten(events),
    "simulate, no trace": () => flood(events, { trace: false }).metrics.events,
    "simulate, full trace": () => flood(events, { trace: true }).metrics.events,
  },
  { rounds: 9 },
);
