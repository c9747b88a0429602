/** How the cost of an event grows with the number of pending events and the length of the run. */
import { race, type Result } from "@lightcone/config/bench";
import { flood } from "./flood.ts";

let steadyMs = 0;

/** Runs 900,000 events and times only the last 600,000, when the number of pending events has long been steady. */
function steady(balls: number): number {
  const [skipped, timed] = [300_000, 600_000];
  let [events, startMs] = [0, 0];
  const spend = (count: number) => {
    if (events < skipped) startMs = performance.now();
    events += count;
  };
  flood(skipped + timed, { trace: false, balls }, { spend });
  steadyMs += performance.now() - startMs;
  return timed;
}

const printCost = ([, many]: readonly Result[], when: string) =>
  console.log(`An event costs ${(1 / many!.ratio).toFixed(1)} times as much, ${when}.`);

console.log("pending events: 1,000 in the baseline");
printCost(
  race(
    { baseline: () => steady(50), "100,000 pending": () => steady(5_000) },
    { rounds: 7 },
    { nowMs: () => steadyMs, print: console.log },
  ),
  "while the number of pending events is steady",
);

console.log("\nthe same from the start, for 300,000 events");
printCost(
  race({
    baseline: () => flood(300_000, { trace: false, balls: 50 }).metrics.events,
    "100,000 pending": () => flood(300_000, { trace: false, balls: 5_000 }).metrics.events,
  }),
  "including the first 100,000 sends",
);

console.log("\nlength of the run, full trace");
race({
  baseline: () => Array.from({ length: 10 }, () => flood(30_000, { trace: true })).length * 30_000,
  "ten times as long": () => flood(300_000, { trace: true }).metrics.events,
});
