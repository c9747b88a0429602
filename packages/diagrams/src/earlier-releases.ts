/** Functions from earlier releases, kept for programs that use them. Lightcone itself calls none of them. */
import type { TransactionVerdict } from "@lightcone/histories/transactions";
import type { Execution, HistoryEvent, Value } from "@lightcone/simulation";
import type { Instant } from "./cluster/clock.ts";
import type { Scene } from "./cluster/scene.ts";
import type { ForkEdit } from "./fork/edits.ts";
import { html, type Markup } from "./markup/markup.ts";
import { endOf } from "./space-time/end-of-run.ts";
import type { Layout } from "./space-time/layout.ts";
import { rankAt } from "./space-time/moment.ts";
import { transactionTable } from "./transactions/transaction-table.ts";
import { countsOf, toneOf, transactionParts, transactionsSummary } from "./transactions/transactions-view.ts";
import { duration } from "./words/duration.ts";
import { isRecord } from "./words/inspect.ts";
import { nodeName } from "./words/message.ts";
import { type Field, fieldsAround, fieldsBetween } from "./words/world.ts";

/** A node at a moment. */
export type NodeNow = {
  readonly node: number;
  readonly name: string;
  readonly condition: "not started" | "up" | "crashed";
  /** Whether the current event belongs to this node. Only then can its fields have changed. */
  readonly acts: boolean;
  readonly fields: readonly Field[];
};

/** The state of every node just after an event. `latest` contains each node's last event up to then. */
export function worldAfter(
  execution: Execution,
  event: number,
  latest: readonly (number | null)[],
): NodeNow[] {
  return execution.nodes.map((_, node) => {
    const last = latest[node] ?? null;
    const name = nodeName(execution, node);
    if (last === null) return { node, name, condition: "not started", acts: false, fields: [] };
    const { kind, after } = execution.events[last]!;
    const acts = last === event;
    const state = execution.states[after];
    return {
      node,
      name,
      condition: kind === "crash" ? "crashed" : "up",
      acts,
      fields: acts ? fieldsAround(execution, event) : fieldsBetween(state, state),
    };
  });
}

/**
 * A verdict on transactions as a part of a page: its summary, the picture of each anomaly, the six levels, and the
 * transactions of `history`. The page needs `reportStyleSheet` and no script.
 */
export function transactionsView(verdict: TransactionVerdict, history: readonly HistoryEvent[] = []): Markup {
  return html(
    "div",
    `lc-report lc-tone-${toneOf(verdict)}`,
    html("p", "lc-gist", transactionsSummary(verdict)),
    countsOf(verdict),
    ...transactionParts(verdict),
    history.length > 0 && transactionTable(history),
  );
}

/** The edits up to an instant. An action after a rewind replaces the later ones, whose events may no longer exist. */
export const editsBefore = (execution: Execution, now: Instant, edits: readonly ForkEdit[]): ForkEdit[] =>
  edits.filter(({ at, edit }) => {
    const on = edit.kind === "request" ? edit.line : "on" in edit ? edit.on : {};
    return "atMs" in on
      ? Math.round(Number(on.atMs) * 1_000) <= now.micros
      : at <= now.event + (execution.skipped ?? 0);
  });

/** At normal speed, a typical message travels this long, and no wait for an event is longer than that (seconds). */
const flightSeconds = 0.9;
const longestWaitSeconds = 2.5;

/** The normal speed in virtual microseconds per second, and the time up to which it applies. */
export function paceAt(
  layout: Layout,
  micros: number,
): { readonly perSecond: number; readonly until: number } {
  const { execution, timetable } = layout;
  const rank = rankAt(layout, micros);
  const [since, until] = [rank, rank + 1].map((each) => execution.events[timetable.order[each] ?? -1]?.at);
  const wait = (until ?? endOf(execution)) - (since ?? 0);
  const usual = (timetable.typicalDelay || 1) / flightSeconds;
  const hurried = wait / longestWaitSeconds;
  return hurried > usual
    ? { perSecond: hurried, until: until ?? Infinity }
    : { perSecond: usual, until: Infinity };
}

/** The text alternative of a scene. */
export function sceneSentence({ members, flights, links }: Scene): string {
  const name = (node: number) => members[node]!.name;
  const nodes = members.map(({ node, isClient, condition, roleLabel, timers: [next] }) => {
    const timer = next && !isClient ? `, timer ${next.name} in ${duration(next.left)}` : "";
    return `${name(node)}: ${condition}${roleLabel ? `, ${roleLabel.text}` : ""}${timer}.`;
  });
  const cut = links.filter(({ isCut }) => isCut).map(({ a, b }) => `${name(a)} and ${name(b)}`);
  const moving = flights
    .filter(({ isLost }) => !isLost)
    .map(({ label, from, to }) => `${label} from ${name(from)} to ${name(to)}`);
  return [...nodes, ...listed("Cut links", cut), ...listed("In transit", moving)].join(" ");
}

const most = 10;

const listed = (title: string, items: readonly string[]) =>
  items.length === 0
    ? []
    : [
        `${title}: ${items.slice(0, most).join("; ")}${items.length > most ? `; ${items.length - most} more` : ""}.`,
      ];

const example = '{"f":"write","value":1}';

/** Operations that a reader could send, as JSON: those of the run's own clients, or else those of a register. */
export function suggestedOperations({ messages }: Execution): string[] {
  const texts = messages.flatMap((message) =>
    isRecord(message) && message.type === "Request" && "operation" in message
      ? [JSON.stringify(message.operation)]
      : [],
  );
  return texts.length === 0 ? [example, '{"f":"read"}'] : [...new Set(texts)].slice(0, 12);
}

/** Reads an operation as JSON. As in a cell, the names of fields need no quotes. */
export function readOperation(text: string): { readonly operation: Value } | { readonly mistake: string } {
  const quoted = text.replaceAll(/"(?:[^"\\]|\\.)*"|([A-Za-z_]\w*)(?=\s*:)/g, (all, key?: string) =>
    key ? `"${key}"` : all,
  );
  try {
    return { operation: JSON.parse(quoted) as Value };
  } catch {
    return { mistake: `The operation cannot be read. Write it as JSON, such as ${example}.` };
  }
}
