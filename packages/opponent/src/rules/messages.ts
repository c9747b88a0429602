/** Which messages a move can strike, and for how long it can delay them. */
import type { Execution, ExecutionEnvelope, Value } from "@lightcone/simulation";
import { type Allowed, isBetween, medianDelay, type StoredAction } from "@lightcone/simulation/parts";

export type MessageFault = "lose" | "delay";

type Address = { readonly from: string; readonly to: string; readonly nth: number };

export const readType = (message: Value | undefined): string => String(Object(message).type);

/** The message that a fault names, if the run sends it. */
export const struckBy = ({ envelopes, nodes }: Execution, fault: Address): ExecutionEnvelope | undefined =>
  envelopes.find(
    ({ from, to, nth }) => nth === fault.nth && nodes[from] === fault.from && nodes[to] === fault.to,
  );

/** Whether a message is of the type and on the link that an action names. */
export function isTargetOf(
  execution: Execution,
  envelope: ExecutionEnvelope,
  { targets: [type], between }: StoredAction,
): boolean {
  const hasType = type === "*" || type === readType(execution.messages[envelope.message]);
  return hasType && isBetween(execution, envelope, between);
}

/** A delay that matters: longer than most timeouts of the run, and than a few usual messages. */
export function lateMs(execution: Execution, envelope: number): number {
  const { sentAt, arrivesAt } = execution.envelopes[envelope]!;
  const waits = execution.timers
    .slice(0, 200)
    .filter(({ node }) => node < execution.nodes.length - execution.clients)
    .map(({ setAt, dueAt }) => dueAt - setAt)
    .sort((a, b) => a - b);
  const micros = Math.max(
    5 * (medianDelay(execution) ?? 10_000),
    1.5 * (waits[waits.length >> 1] ?? 0),
    2 * ((arrivesAt ?? sentAt) - sentAt),
  );
  return Math.ceil(micros / 1_000);
}

/** The longest delay that the model allows for a message that is sent at this time. */
export function longestDelayMs({ delayMs, lateBound }: Allowed, sentAt: number): number {
  if (lateBound === undefined) return delayMs ?? Infinity;
  return (Math.max(0, lateBound.gstMs * 1_000 - sentAt) + lateBound.deltaMs * 1_000) / 1_000;
}
