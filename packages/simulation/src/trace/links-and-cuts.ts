/** Facts about the way of a message in an execution. */
import type { Execution, ExecutionCut, ExecutionEnvelope } from "./execution.ts";

/** Whether a message travels between two nodes, in either direction. Without nodes, every message does. */
export function isBetween(
  { nodes }: Execution,
  { from, to }: ExecutionEnvelope,
  ends: readonly [string, string] | undefined,
): boolean {
  return ends === undefined || (from !== to && ends.includes(nodes[from]!) && ends.includes(nodes[to]!));
}

/** Whether a partition cuts the link of a message. */
export function severs(
  { from, to, both }: ExecutionCut,
  link: Pick<ExecutionEnvelope, "from" | "to">,
): boolean {
  const blocks = (sender: number, receiver: number) => from.includes(sender) && to.includes(receiver);
  return blocks(link.from, link.to) || (both && blocks(link.to, link.from));
}

/** The time until which partitions hold a message back; null if none does. */
export function heldUntil({ cuts }: Execution, envelope: ExecutionEnvelope): number | null {
  const { sentAt, arrivesAt, fate } = envelope;
  if (arrivesAt === null || fate === "lost") return null;
  const repairs = cuts
    .filter((cut) => cut.since <= sentAt && severs(cut, envelope))
    .map(({ until }) => until ?? (fate === "pending" ? arrivesAt - 1 : Infinity))
    .filter((until) => until > sentAt && until < arrivesAt);
  return repairs.length === 0 ? null : Math.max(...repairs);
}

/** The median delay of the messages that arrive, in microseconds; null if none does. */
export function medianDelay({ envelopes }: Execution): number | null {
  const arrived = envelopes.filter(({ arrivesAt }) => arrivesAt !== null);
  const delays = new Float64Array(arrived.map(({ sentAt, arrivesAt }) => arrivesAt! - sentAt)).sort();
  return delays[Math.floor(delays.length / 2)] ?? null;
}
