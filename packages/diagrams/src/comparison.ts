import type { Execution, ExecutionEvent, Value } from "@lightcone/simulation";
import { linksOf } from "@lightcone/simulation/parts";
import { isSame } from "./same.ts";

/** How long two executions look the same to one node. */
export type Comparison = {
  /** The number of steps, from the first, that the node cannot distinguish. */
  readonly same: number;
  /** These steps in each execution, as event indexes. */
  readonly a: readonly number[];
  readonly b: readonly number[];
  /**
   * The first step that differs in each execution; null if no step differs. A side is null if the node takes no further
   * step there.
   */
  readonly parting: { readonly a: number | null; readonly b: number | null } | null;
};

/**
 * Compares what one node sees in two executions: the kinds of its steps, messages and their senders, timers, and
 * states. A node does not see its own crash; it only takes no further step. Times are compared only if `times` is true,
 * because a node without a clock does not see them.
 */
export function comparison(
  a: Execution,
  b: Execution,
  node: string,
  { times = false }: { readonly times?: boolean } = {},
): Comparison {
  const left = stepsOf(a, node);
  const right = stepsOf(b, node);
  const shorter = Math.min(left.length, right.length);
  let same = 0;
  while (same < shorter && looksSame(a, left[same] ?? 0, b, right[same] ?? 0, times)) same++;
  const parted = same < left.length || same < right.length;
  return {
    same,
    a: left.slice(0, same),
    b: right.slice(0, same),
    parting: parted ? { a: left[same] ?? null, b: right[same] ?? null } : null,
  };
}

function stepsOf(execution: Execution, name: string): readonly number[] {
  const node = execution.nodes.indexOf(name);
  if (node === -1) {
    throw new RangeError(
      `The execution of ${execution.protocol} has no node ${name}; it has ${execution.nodes.join(", ")}.`,
    );
  }
  const events = linksOf(execution).byNode[node] ?? [];
  return events.filter((event) => execution.events[event]?.kind !== "crash");
}

function looksSame(a: Execution, left: number, b: Execution, right: number, times: boolean): boolean {
  const one = a.events[left];
  const other = b.events[right];
  if (one === undefined || other === undefined) return false;
  return (
    one.kind === other.kind &&
    one.timer === other.timer &&
    (!times || one.at === other.at) &&
    isSame(received(a, one), received(b, other)) &&
    isSame(a.states[one.after], b.states[other.after])
  );
}

/** What a node learns from a delivery: the sender's name and the message. */
function received(execution: Execution, { envelope }: ExecutionEvent): Value {
  const delivered = envelope === undefined ? undefined : execution.envelopes[envelope];
  if (delivered === undefined) return null;
  return {
    from: execution.nodes[delivered.from] ?? null,
    message: execution.messages[delivered.message] ?? null,
  };
}
