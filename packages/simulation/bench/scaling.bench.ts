/** The cost of a trace, of ten times as many pending events, and of a run that is ten times as long. */
import { race } from "@lightcone/config/bench";
import { flood } from "./flood.ts";

race({
  baseline: () => flood(30_000, { trace: true }).metrics.events,
  "no trace": () => flood(30_000, { trace: false }).metrics.events,
  "ten times as many pending": () => flood(30_000, { trace: true, balls: 10 }).metrics.events,
  "ten times as long": () => flood(300_000, { trace: true }).metrics.events,
});
