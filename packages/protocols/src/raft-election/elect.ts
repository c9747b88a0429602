/**
 * How long a Raft cluster is without a leader — Ongaro, "Consensus: bridging theory and practice", Stanford 2014, ch. 9. All
 * election timers start at the last heartbeat, and the election ends when a server has a majority of the votes.
 * Left out: everything except elections. The `raft` protocol simulates them too, about a thousand times slower; a test checks
 * that both agree.
 */
import { draw, stream } from "@lightcone/simulation";
import { checkedOptions, requireRanges, whole, zeroOrMore } from "@lightcone/simulation/parts";

/** A time is drawn uniformly between these two. */
export type Between = readonly [number, number];

export type Cluster = {
  readonly servers: number;
  readonly failed: number;
  /** The election timeout. */
  readonly timeoutMs: Between;
  /** The latency of a message. */
  readonly latencyMs: Between;
  /** How long a candidate takes to write its own vote to disk, and a voter its vote. */
  readonly candidateWriteMs: Between;
  readonly voterWriteMs: Between;
  /** Whether all logs have different lengths, so that servers with short logs cannot win. */
  readonly logsDiffer: boolean;
};

export type Election = {
  /** The time from the last heartbeat to the first timeout, and to the election of a leader: Infinity if every vote is split. */
  readonly firstTimeoutMs: number;
  readonly electedMs: number;
  /** The number of terms: one more than the number of split votes. */
  readonly terms: number;
};

type Server = { term: number; votedFor: number | null; votes: number; timeoutAt: number };

type Event = {
  readonly at: number;
  readonly kind: "timeout" | "request" | "vote";
  readonly to: number;
  readonly from: number;
  readonly term: number;
};

/** Returns the next random number from 0 to 1. */
export type Chance = () => number;

/**
 * A source of random numbers for `elect`. The same seed gives the same numbers.
 *
 * @example
 * const next = chance(1);
 * [next(), next(), next()];
 */
export function chance(seed: number): Chance {
  const source = stream(seed, "raft-election");
  let index = 0;
  return () => draw(source, index++);
}

/** After this many terms the election counts as endless. Servers with equal timeouts split every vote. */
const manyTerms = 10_000;
const sizes = whole(1, 100);

/**
 * Simulates one election, from the last heartbeat on.
 *
 * @example
 * elect(
 *   {
 *     servers: 5,
 *     failed: 1,
 *     timeoutMs: [150, 300],
 *     latencyMs: [10, 10],
 *     candidateWriteMs: [0, 0],
 *     voterWriteMs: [0, 0],
 *     logsDiffer: false,
 *   },
 *   chance(1),
 * );
 */
export function elect(cluster: Cluster, next: Chance): Election {
  checkedOptions("elect", cluster, {
    servers: "any",
    failed: "any",
    timeoutMs: "list",
    latencyMs: "list",
    candidateWriteMs: "list",
    voterWriteMs: "list",
    logsDiffer: "flag",
  });
  const { servers, failed, timeoutMs, latencyMs, candidateWriteMs, voterWriteMs, logsDiffer } = cluster;
  requireRanges("elect", { servers: [servers, sizes], failed: [failed, whole(0, servers - 1)] });
  for (const [name, [low, high]] of Object.entries({ timeoutMs, latencyMs, candidateWriteMs, voterWriteMs }))
    requireRanges("elect", { [`${name}[0]`]: [low, zeroOrMore], [`${name}[1]`]: [high, zeroOrMore] });
  const between = ([low, high]: Between) => low + (high - low) * next();
  const agenda = new Agenda();
  const up = Array.from({ length: servers - failed }, (): Server => ({
    term: 0,
    votedFor: null,
    votes: 0,
    timeoutAt: 0,
  }));

  const wait = (id: number, now: number) => {
    const at = now + between(timeoutMs);
    up[id]!.timeoutAt = at;
    agenda.add({ at, kind: "timeout", to: id, from: id, term: 0 });
  };
  up.forEach((_, id) => wait(id, 0));
  const firstTimeoutMs = Math.min(...up.map(({ timeoutAt }) => timeoutAt));

  for (;;) {
    const { at, kind, to, from, term } = agenda.next();
    const server = up[to]!;
    if (kind === "timeout") {
      if (at !== server.timeoutAt) continue; // the timer was reset
      if (server.term === manyTerms) return { firstTimeoutMs, electedMs: Infinity, terms: manyTerms };
      Object.assign(server, { term: server.term + 1, votedFor: to, votes: 1 });
      wait(to, at);
      const written = at + between(candidateWriteMs);
      for (let id = 0; id < up.length; id++)
        if (id !== to)
          agenda.add({
            at: written + between(latencyMs),
            kind: "request",
            to: id,
            from: to,
            term: server.term,
          });
    } else if (kind === "request") {
      if (term > server.term) Object.assign(server, { term, votedFor: null, votes: 0 });
      const isUpToDate = !logsDiffer || from > to; // a server with a higher number has a longer log
      if (term < server.term || server.votedFor !== null || !isUpToDate) continue;
      server.votedFor = from;
      wait(to, at);
      agenda.add({
        at: at + between(voterWriteMs) + between(latencyMs),
        kind: "vote",
        to: from,
        from: to,
        term,
      });
    } else if (term === server.term && 2 * ++server.votes > servers) {
      return { firstTimeoutMs, electedMs: at, terms: term };
    }
  }
}

/** The pending events. There are only a few dozen, so a linear search finds the earliest. */
class Agenda {
  private readonly events: Event[] = [];

  add(event: Event): void {
    this.events.push(event);
  }

  next(): Event {
    const { events } = this;
    let earliest = 0;
    for (let i = 1; i < events.length; i++) if (events[i]!.at < events[earliest]!.at) earliest = i;
    const event = events[earliest]!;
    const last = events.pop()!;
    if (earliest < events.length) events[earliest] = last;
    return event;
  }
}
