/** The faults of a run, as captions see them. */
import type { NodeId } from "../protocol/protocol.ts";
import type { Execution, ExecutionEnvelope } from "../trace/execution.ts";
import type { DrawnMessage } from "./picture-options.ts";

/** A fault that has struck in a scene. A message that a cut or the model loses is not a fault of its own. */
export type SceneFault = {
  readonly kind:
    | "crash"
    | "restart"
    | "pause"
    | "cut"
    | "repair"
    | "lose"
    | "delay"
    | "duplicate"
    | "corrupt";
  /** The node; or the nodes on both sides of a cut; or the sender and the receiver of a message. */
  readonly nodes: readonly NodeId[];
  readonly message: DrawnMessage | null;
  /** A fault on a message has the time of sending. */
  readonly timeMs: number;
};

/** `since` is the first event that sees the fault. */
type Placed = { readonly since: number; readonly fault: SceneFault };

/** In the order of time. */
export function faultsIn({ events, envelopes, messages, nodes, cuts, faults = [] }: Execution): Placed[] {
  const found: Placed[] = [];
  const add = (
    kind: SceneFault["kind"],
    struck: readonly number[],
    at: number,
    since: number,
    message = -1,
  ) =>
    found.push({
      since,
      fault: {
        kind,
        nodes: struck.map((node) => nodes[node]!),
        message: (messages[message] as DrawnMessage | undefined) ?? null,
        timeMs: at / 1_000,
      },
    });
  const firstAt = (time: number) => events.findLastIndex(({ at }) => at < time) + 1;
  for (const [event, { kind, node, at }] of events.entries())
    if (kind === "crash" || kind === "restart" || kind === "pause") add(kind, [node], at, event);
  for (const { from, to, since, until } of cuts) {
    add("cut", [...from, ...to], since, firstAt(since));
    if (until !== null) add("repair", [...from, ...to], until, firstAt(until));
  }
  for (const { envelope, at, event } of faults) {
    if (envelope === null) continue;
    const struck = envelopes[envelope]!;
    add(kindOf(struck, envelopes[envelope + 1]), [struck.from, struck.to], at, event, struck.message);
  }
  return found.sort((a, b) => a.fault.timeMs - b.fault.timeMs);
}

function kindOf({ fate }: ExecutionEnvelope, next: ExecutionEnvelope | undefined): SceneFault["kind"] {
  if (fate === "lost") return "lose";
  if (fate === "corrupted") return "corrupt";
  return next?.isCopy ? "duplicate" : "delay";
}
