/**
 * Clients that compete to write one row under optimistic concurrency control: the experiment of Brooker, "Exponential
 * backoff and jitter", AWS Architecture Blog, 2015. A client reads the row's version, and writes if the version is
 * still the same. Otherwise it backs off and tries again. Each message takes |N(10, 2)| ms.
 */
import { draw, normalQuantile, stream } from "@lightcone/simulation";
import { checkedOptions, requireRanges, whole } from "@lightcone/simulation/parts";
import { type Backoff, backoffMs } from "./backoff.ts";

export type Contention = {
  /** The time when the last client has written, in milliseconds. */
  readonly timeMs: number;
  /** The number of attempted writes of all clients. */
  readonly calls: number;
};

/**
 * Simulates until every client has written once.
 *
 * @example
 * backoffPolicies.map((policy) => ({ policy, ...contend({ policy, baseMs: 5, capMs: 2_000 }, 20, 1) }));
 */
export function contend(backoff: Backoff, clients: number, seed: number): Contention {
  checkedOptions("contend", backoff, {
    policy: ["none", "exponential", "equal jitter", "full jitter", "decorrelated"],
    baseMs: "any",
    capMs: "any",
  });
  requireRanges("contend", { clients: [clients, whole(1, 1_000)] });
  const everyone = Array.from({ length: clients }, (_, client) => {
    const chance = stream(seed, "contention", `client ${client}`);
    let drawn = 0;
    const next = () => draw(chance, drawn++);
    const leg = () => Math.abs(10 + 2 * normalQuantile(next()));
    return { next, leg, arrivesAt: leg(), seen: -1, retry: 0, previousMs: backoff.baseMs };
  });
  let version = 0;
  let written = 0;
  let calls = 0;
  let timeMs = 0;
  while (written < clients) {
    const client = everyone.reduce((first, other) => (other.arrivesAt < first.arrivesAt ? other : first));
    const now = client.arrivesAt;
    if (client.seen < 0) {
      client.seen = version;
      client.arrivesAt = now + client.leg() + client.leg();
      continue;
    }
    calls++;
    const answeredAt = now + client.leg();
    if (client.seen === version) {
      version++;
      written++;
      timeMs = Math.max(timeMs, answeredAt);
      client.arrivesAt = Infinity;
    } else {
      client.previousMs = backoffMs(backoff, ++client.retry, client.previousMs, client.next());
      client.seen = -1;
      client.arrivesAt = answeredAt + client.previousMs + client.leg();
    }
  }
  return { timeMs, calls };
}
