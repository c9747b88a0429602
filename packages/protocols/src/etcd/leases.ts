/**
 * Leases: keys that expire unless a client keeps them alive (etcd's documentation, "Lease API"; Gray and Cheriton,
 * "Leases", SOSP 1989).
 *
 * Only the leader keeps time. When a lease expires, the leader proposes to revoke it, so the keys disappear at the same
 * revision on all servers. A new leader does not know when a lease was last kept alive, so it restarts each with its
 * full time: a lease may last longer than promised, but never shorter.
 *
 * Since version 3.1, etcd uses a monotonic clock, which never jumps. Version 3.0 compared readings of the system clock,
 * so leases ended early or late when that clock was set.
 */
import { type Context, Mistake } from "@lightcone/simulation";
import type { Operation } from "./operations.ts";
import { type Server, setTimer, type Step, storeOf } from "./server.ts";

const leaseClocks = ["monotonic", "system"] as const;
export type LeaseClock = (typeof leaseClocks)[number];

/** How often a leader compares the system clock with the end of a lease: twice a second, as in etcd. */
const checkEveryMs = 500;

/** The leases that this leader has just learned of: all of them, if it was just elected. */
export function newToLeader(before: Server, after: Server): readonly string[] {
  if (!after.leading) return [];
  const known = before.leading ? storeOf(before).leases : {};
  const { leases } = storeOf(after);
  return leases === known ? [] : Object.keys(leases).filter((lease) => !(lease in known));
}

const checkAgain = (lease: string, restMs: number) =>
  setTimer("lease", { afterMs: Math.min(restMs, checkEveryMs) }, lease);

/** Tells a leader when a lease expires. */
export function timekeeper(clock: LeaseClock) {
  if (!leaseClocks.includes(clock))
    throw new Mistake(`etcd({ leaseClock }) is ${String(clock)}: choose one of ${leaseClocks.join(", ")}.`);
  return {
    /** Starts or restarts a lease with its full time. */
    begin(server: Server, lease: string, context: Context): Step {
      const ttlMs = storeOf(server).leases[Number(lease)]!;
      if (clock === "monotonic") return [server, setTimer("lease", { afterMs: ttlMs }, lease)];
      const ends = Object.entries({ ...server.leaseEnds, [lease]: context.clock + ttlMs });
      const leaseEnds = Object.fromEntries(ends.filter(([each]) => isGranted(server, each)));
      return [{ ...server, leaseEnds }, checkAgain(lease, ttlMs)];
    },
    /** Called when a lease's timer fires. Returns the step to wait longer, or null if the lease has expired. */
    wait(server: Server, lease: string, context: Context): Step | null {
      if (clock === "monotonic") return null;
      const restMs = server.leaseEnds![lease]! - context.clock;
      return restMs > 0 ? [server, checkAgain(lease, restMs)] : null;
    },
  };
}

export const isGranted = (server: Server, lease: string | number): boolean => lease in storeOf(server).leases;

/** Whether an entry that revokes the lease is in the log but not applied yet. Then it is too late to keep it alive. */
export const isEnding = ({ log, lastApplied }: Server, lease: number): boolean =>
  log.entries.slice(lastApplied - log.base.index).some(({ command }) => {
    if (command.type !== "Operation") return false;
    const operation = command.operation as Operation;
    return operation.f === "revoke" && operation.lease === lease;
  });

/** The sender of a request to revoke a lease. It is not a client, so nobody gets an answer. */
export const leaseClient = (lease: string) => ({ client: `lease ${lease}`, id: `lease ${lease}-1` });
export const isFromLease = (id: string): boolean => id.startsWith("lease ");
