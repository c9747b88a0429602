import { listed } from "@lightcone/base";
import type { NodeId, Run } from "@lightcone/simulation";
import { isRecord, resumedAtIn } from "@lightcone/simulation/parts";
import { ms } from "../../shrink/story/words.ts";
import { isLog, viewOf } from "./views.ts";

type Parts = Readonly<Record<string, unknown>>;

/**
 * Tells the last step that changed something for good, up to the event `last`. A part that still changes after the time
 * `settledAt`, such as a counter of ticks or the term of endless elections, evidently does not help.
 */
export function lastUsefulEvent(
  run: Run,
  last: number,
  settledAt: number,
  supplied: readonly string[],
): string[] {
  const { events } = run.trace;
  const lasting = [...latestChanges(run, last, supplied)].filter(
    ([, event]) => events.at.at(event) <= settledAt,
  );
  if (lasting.length === 0) return [];
  const event = Math.max(...lasting.map(([, each]) => each));
  const parts = lasting.flatMap(([name, each]) => (each === event ? [`“${name}”`] : []));
  const node = run.names[events.node.at(event)];
  return [
    `The last useful event was at ${ms(events.at.at(event))}, when ${node} changed its ${listed(parts)}${causeOf(run, event, supplied)}.`,
  ];
}

/** For each part of the servers' states, the latest step that changed it at any of them. */
function latestChanges(run: Run, last: number, supplied: readonly string[]): Map<string, number> {
  const { trace, nodes } = run;
  const changes = new Map<string, number>();
  const known = new Map<NodeId, { readonly state: unknown; readonly parts: Parts }>();
  for (let event = 0; event <= last; event++) {
    const node = nodes[trace.events.node.at(event)];
    const happening = trace.happening(event);
    if (node === undefined || supplied.includes(node) || ["sync", "pause", "crash"].includes(happening))
      continue;
    const state = trace.events.state[event];
    const before = known.get(node);
    if (before && before.state === state) continue;
    const parts = partsOf(run, node, state);
    known.set(node, { state, parts });
    if (!before || happening === "restart") continue;
    for (const [name, part] of Object.entries(parts))
      if (differ(before.parts[name], part)) changes.set(name, event);
  }
  return changes;
}

/** The parts of a node's view, or else of its state. Only commits count for a log, because retries make it grow. */
function partsOf(run: Run, node: NodeId, state: unknown): Parts {
  // The open calls of an async service come and go without any progress.
  const isService = resumedAtIn(state) !== undefined;
  const view = viewOf(run, node, isService ? { ...(state as Parts), waitsFor: [] } : state);
  if (!view) return isRecord(state) ? state : { state };
  return Object.fromEntries(
    Object.entries(view).map(([name, part]) =>
      isLog(part) && part.committed !== undefined ? [`committed ${name}`, part.committed] : [name, part],
    ),
  );
}

const differ = (a: unknown, b: unknown): boolean => a !== b && JSON.stringify(a) !== JSON.stringify(b);

function causeOf({ trace, names }: Run, event: number, supplied: readonly string[]): string {
  const { envelopes, timers } = trace;
  const record = trace.events.record.at(event);
  if (trace.happening(event) === "timer") {
    if (supplied.includes(timers.name[record]!)) return "";
    const isService = resumedAtIn(trace.events.state[event]) !== undefined;
    return isService ? " on a timer" : ` on its timer "${timers.name[record]}"`;
  }
  const { type } = envelopes.message[record] as { readonly type: string };
  return supplied.includes(type) ? "" : ` on ${type} from ${names[envelopes.from.at(record)]}`;
}
