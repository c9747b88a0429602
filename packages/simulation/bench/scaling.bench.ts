/** How the cost of an event grows with the number of pending events and the length of the run, and the size of a trace. */
import { race } from "@lightcone/config/bench";
import { flood } from "./flood.ts";

console.log("pending events: 1,000 in the baseline");
const [, many] = race({
  baseline: () => flood(300_000, { trace: false, balls: 50 }).metrics.events,
  "100,000 pending": () => flood(300_000, { trace: false, balls: 5_000 }).metrics.events,
});
console.log(
  `An event costs ${(1 / many!.ratio).toFixed(1)} times as much, including the first 100,000 sends.`,
);

console.log("\nlength of the run, full trace");
race({
  baseline: () => Array.from({ length: 10 }, () => flood(30_000, { trace: true })).length * 30_000,
  "ten times as long": () => flood(300_000, { trace: true }).metrics.events,
});

const { events, envelopes } = flood(300_000, { trace: true }).trace;
const bytes = [...Object.values(events), ...Object.values(envelopes)].reduce<number>((sum, column) => {
  if (Array.isArray(column)) return sum + 8 * column.length;
  return sum + ((column as { values?: { byteLength: number } } | null)?.values?.byteLength ?? 0);
}, 0);
console.log(`\ntrace: ${(bytes / events.length).toFixed(1)} bytes per event, without states and messages`);
