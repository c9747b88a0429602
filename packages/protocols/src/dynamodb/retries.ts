/**
 * How often a leader repeats a command that is not chosen yet. Each repetition costs the other replicas another write
 * to disk, and all partitions of a node share one disk. If every heartbeat repeated every open slot, disks that once
 * fell behind would never catch up.
 */
import type { State as Paxos } from "../multi-paxos/index.ts";

/** The slot that the log waits for, and the number of heartbeats that it has waited. */
export type Wait = { readonly slot: number; readonly beats: number };

export const noWait: Wait = { slot: 0, beats: 0 };

/** The longest time between two repetitions, in heartbeats. It limits the delay after a long partition. */
const longest = 16;

/** Counts a heartbeat. The log does not wait for a slot without a command. */
export function nextWait(wait: Wait, { role, replica }: Paxos): Wait {
  const slot = replica.slot + 1;
  const isOpen = role.is === "leader" && slot in role.open;
  const beats = isOpen && slot === wait.slot ? wait.beats + 1 : 0;
  return slot === wait.slot && beats === wait.beats ? wait : { slot, beats };
}

/** True after one heartbeat, and then each time after twice as many as before. */
export const isDue = ({ beats }: Wait): boolean =>
  beats < longest ? beats > 0 && (beats & (beats - 1)) === 0 : beats % longest === 0;

/**
 * The log's state for a heartbeat, which repeats all open slots: only the slot that the log waits for remains open, or
 * none.
 */
export function withDueSlot(paxos: Paxos, wait: Wait): Paxos {
  const { role } = paxos;
  if (role.is !== "leader" || Object.keys(role.open).length === 0) return paxos;
  const first = isDue(wait) ? role.open[wait.slot] : undefined;
  return { ...paxos, role: { ...role, open: first ? { [wait.slot]: first } : {} } };
}
