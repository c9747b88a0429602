/**
 * The specification of an observed-remove set (Shapiro et al., SSS 2011, §3.3): an element is in the set if the node
 * knows an add of it that did not happen before any known remove of it. The check uses no tags, only the simulator's
 * happens-before relation. It works for runs without crashes, because a node that has lost its memory no longer knows
 * what happened before.
 */
import { causalPast, type Execution, executionOf, type Run } from "@lightcone/simulation";
import type { Operation, State } from "../../src/crdt/replicated.ts";

type Update = { readonly event: number; readonly operation: Operation };

/** Describes the first copy of a run that violates the specification. Null if there is none. */
export function objectionTo<Copy>(
  run: Run<State<Copy>>,
  elements: (copy: Copy) => readonly string[],
): string | null {
  const execution = asDecided(executionOf(run, { limit: Infinity }));
  const { events, states, envelopes, messages, nodes } = execution;
  const stateAfter = (event: number) => states[events[event]!.after] as unknown as State<Copy>;
  const made = new Map<string, Update>(); // by tag
  const pasts = new Map<number, ReadonlySet<number>>();
  for (const [event, { kind, node, envelope, before }] of events.entries()) {
    if (node >= nodes.length - execution.clients) continue;
    const now = stateAfter(event);
    const was = before === null ? null : (states[before] as unknown as State<Copy>);
    if (kind === "message" && was && now.made > was.made) {
      const request = messages[envelopes[envelope!]!.message] as unknown as { operation: Operation };
      made.set(`${nodes[node]}${now.made}`, { event, operation: request.operation });
      pasts.set(event, causalPast(execution, event));
    }
    const known = now.updates.flatMap((tag) => made.get(tag) ?? []);
    const expected = [
      ...new Set(known.filter(isIn(known, pasts)).map(({ operation }) => operation.element!)),
    ].sort();
    const found = elements(now.copy);
    if (found.join() !== expected.join())
      return `after event ${event} ${nodes[node]} has [${found}], and should have [${expected}]`;
  }
  return null;
}

/**
 * A message that waits for the disk leaves when the write is done, but its content was decided earlier. This dates such
 * messages back, because they do not reflect later events at their node.
 */
const asDecided = (execution: Execution): Execution => ({
  ...execution,
  envelopes: execution.envelopes.map((envelope) => ({
    ...envelope,
    sentBy: execution.events[envelope.sentBy]!.wroteBy ?? envelope.sentBy,
  })),
});

/** Whether an update is an add that happened before no known remove of its element. */
const isIn =
  (known: readonly Update[], pasts: ReadonlyMap<number, ReadonlySet<number>>) =>
  ({ event, operation: { f, element } }: Update): boolean =>
    f === "add" &&
    !known.some(
      (other) =>
        other.operation.f === "remove" &&
        other.operation.element === element &&
        pasts.get(other.event)!.has(event),
    );
