/**
 * One server with a first-come, first-served queue, and exponential arrivals and service times (M/M/1), simulated by
 * Lindley's recursion ("The theory of queues with a single server", Mathematical Proceedings of the Cambridge
 * Philosophical Society 48(2), 1952). The unit of time is the mean service time.
 */
import { draw, log, stream } from "@lightcone/simulation";
import { requireRanges, whole } from "@lightcone/simulation/parts";
const playable = {
  holds: (load: number) => load >= 0.001 && load <= 1_000,
  advice: "give a load from 0.001 to 1,000, where 1 is all that the server can do",
};

export type Queueing = {
  /** The time that each customer spent in the system, in the order of arrival. */
  readonly times: Float64Array;
  /** The number of arrivals per unit of time. */
  readonly rate: number;
  /** The mean number of customers in the system, sampled at regular intervals. */
  readonly present: number;
};

/**
 * Simulates customers at this load, which is a share of the server's capacity.
 *
 * @example
 * playQueue(0.8, 10_000, 1).present;
 */
export function playQueue(load: number, customers: number, seed: number): Queueing {
  requireRanges("playQueue", { load: [load, playable], customers: [customers, whole(1, 100_000_000)] });
  const arrivals = stream(seed, "arrival");
  const services = stream(seed, "service");
  const exponential = (chance: typeof arrivals, i: number) => -log(1 - draw(chance, i));
  const times = new Float64Array(customers);
  const left = new Float64Array(customers);
  let now = 0;
  let free = 0;
  let looked = 0;
  let lookAt = 0;
  let present = 0;
  let gone = 0;
  for (let i = 0; i < customers; i++) {
    now += exponential(arrivals, i) / load;
    // Samples before this arrival count the customers that have arrived and not yet left.
    for (; lookAt < now; lookAt += 1.5, looked++) {
      while (gone < i && left[gone]! <= lookAt) gone++;
      present += i - gone;
    }
    free = Math.max(now, free) + exponential(services, i);
    left[i] = free;
    times[i] = free - now;
  }
  return { times, rate: customers / now, present: present / looked };
}
