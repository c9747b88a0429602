/** The formula for an M/M/1 queue, which claims compare with the simulation. */
import { requireRanges } from "@lightcone/simulation/parts";

const bearable = {
  holds: (load: number) => load >= 0 && load < 1,
  advice: "give a load from 0 up to, but not including, 1, where the queue would grow forever",
};

/** The mean time in the system, including the wait, in mean service times: 1 / (1 - rho). */
export function timeInSystem(load: number): number {
  requireRanges("timeInSystem", { load: [load, bearable] });
  return 1 / (1 - load);
}
