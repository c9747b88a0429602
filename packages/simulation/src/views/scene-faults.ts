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
  /** When a late message arrives, a pause or a cut ends, or a crashed node restarts, which may be Infinity. Otherwise `timeMs`. */
  readonly untilMs: number;
};

/** A pause of the node with this index, in microseconds. An execution has only its beginning. */
export type Pause = { readonly node: number; readonly at: number; readonly until: number };

/** `since` is the first event that sees the fault. */
type Placed = { readonly since: number; readonly fault: SceneFault };

/** In the order of time. */
export function faultsIn(execution: Execution, pauses: readonly Pause[]): Placed[] {
  const { events, envelopes, messages, nodes, cuts, faults = [] } = execution;
  const found: Placed[] = [];
  const add = (
    kind: SceneFault["kind"],
    struck: readonly number[],
    since: number,
    span: Span,
    message = -1,
  ) =>
    found.push({
      since,
      fault: {
        kind,
        nodes: struck.map((node) => nodes[node]!),
        message: (messages[message] as DrawnMessage | undefined) ?? null,
        timeMs: span.at / 1_000,
        untilMs: (span.until ?? span.at) / 1_000,
      },
    });
  const firstAt = (time: number) => events.findLastIndex(({ at }) => at < time) + 1;
  const findRestart = (node: number, crash: number) =>
    events.find((other, event) => event > crash && other.kind === "restart" && other.node === node);
  for (const [event, { kind, node, at }] of events.entries()) {
    if (kind === "crash") add(kind, [node], event, { at, until: findRestart(node, event)?.at ?? Infinity });
    if (kind === "restart") add(kind, [node], event, { at });
    if (kind === "pause")
      add(kind, [node], event, pauses.find((pause) => pause.node === node && pause.at === at) ?? { at });
  }
  for (const { from, to, since, until } of cuts) {
    add("cut", [...from, ...to], firstAt(since), { at: since, until: until ?? Infinity });
    if (until !== null) add("repair", [...from, ...to], firstAt(until), { at: until });
  }
  for (const { envelope, at, event } of faults) {
    if (envelope === null) continue;
    const struck = envelopes[envelope]!;
    const kind = kindOf(struck, envelopes[envelope + 1]);
    const until = kind === "delay" ? (struck.arrivesAt ?? at) : at;
    add(kind, [struck.from, struck.to], event, { at, until }, struck.message);
  }
  return found.sort((a, b) => a.fault.timeMs - b.fault.timeMs);
}

type Span = { readonly at: number; readonly until?: number };

function kindOf({ fate }: ExecutionEnvelope, next: ExecutionEnvelope | undefined): SceneFault["kind"] {
  if (fate === "lost") return "lose";
  if (fate === "corrupted") return "corrupt";
  return next?.isCopy ? "duplicate" : "delay";
}
