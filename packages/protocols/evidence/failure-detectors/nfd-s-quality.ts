/** The quality of service of NFD-S, by simulating millions of heartbeats and nothing else. Claims compare it with the closed form. */
import { draw, log, stream } from "@lightcone/simulation";
import { checkedOptions, requireRanges, whole } from "@lightcone/simulation/parts";
import { requireSetting, type Setting } from "../../src/failure-detectors/nfd-s-quality.ts";
import { type Estimate, Mean } from "../../src/shared/estimate.ts";

/** Called for each mistake, with the times when the monitor starts to suspect and when it trusts again. */
export type OnMistake = (from: number, to: number) => void;

/**
 * Simulates the monitor of a node that never crashes, and reports each mistake. `arrival` returns the arrival time of
 * heartbeat i, or Infinity if it is lost. It is called once for each heartbeat, in order.
 */
export function mistakesOfNfdS(
  { eta, delta, heartbeats }: { eta: number; delta: number; heartbeats: number },
  arrival: (number: number) => number,
  onMistake: OnMistake,
): void {
  requireSetting("mistakesOfNfdS", { eta, delta, loss: 0, meanDelay: 0 });
  requireRanges("mistakesOfNfdS", { heartbeats: [heartbeats, whole(0)] });
  const size = Math.floor(delta / eta + 1e-12) + 2; // the number of heartbeats that can arrive before the next freshness point
  const arrivals = new Float64Array(size);
  for (let i = 1; i < size; i++) arrivals[i % size] = arrival(i);
  let suspectingSince: number | null = null; // null until the first trust, because the initial suspicion is not a mistake
  let isTrusted = false;
  for (let i = 1; i + size <= heartbeats; i++) {
    arrivals[(i + size - 1) % size] = arrival(i + size - 1);
    const point = i * eta + delta;
    let fresh = Infinity; // the first arrival of a heartbeat that is still fresh after this point
    for (let j = 0; j < size; j++) if (arrivals[j]! < fresh) fresh = arrivals[j]!;
    if (isTrusted && fresh > point) {
      isTrusted = false;
      suspectingSince = point;
    }
    if (!isTrusted && fresh < point + eta) {
      if (suspectingSince !== null) onMistake(suspectingSince, fresh);
      isTrusted = true;
    }
    arrivals[i % size] = Infinity; // it is stale from the next point on
  }
}

/**
 * The same quality, estimated from simulated heartbeats. Reading a time throws a `Mistake` if there were too few
 * mistakes.
 */
export function estimateQuality(
  setting: Setting,
  options: { heartbeats: number; seed: number },
): { readonly mistakes: number; readonly recurrence: Estimate; readonly duration: Estimate } {
  const { heartbeats, seed } = checkedOptions("estimateQuality", options, ["heartbeats", "seed"]);
  requireSetting("estimateQuality", setting);
  const { eta, loss, meanDelay } = setting;
  const losses = stream(seed, "NFD-S", "loss");
  const delays = stream(seed, "NFD-S", "delay");
  const arrival = (i: number) =>
    draw(losses, i) < loss ? Infinity : i * eta - meanDelay * log(1 - draw(delays, i));
  const recurrence = new Mean();
  const duration = new Mean();
  let last: number | null = null;
  mistakesOfNfdS({ ...setting, heartbeats }, arrival, (from, to) => {
    if (last !== null) recurrence.add(from - last);
    duration.add(to - from);
    last = from;
  });
  const advice = `With ${duration.count} mistakes in ${heartbeats} heartbeats there is no time to estimate: give more heartbeats, or a shorter delta.`;
  return {
    mistakes: duration.count,
    get recurrence() {
      return recurrence.estimateOr(advice);
    },
    get duration() {
      return duration.estimateOr(advice);
    },
  };
}
