import type { HistoryEvent } from "../trace/history.ts";
import { Mistake, withDetail } from "../values/mistake.ts";
import { anything, integer, listOf, oneOf, parsed, record, text } from "../values/shape.ts";
import { withoutVersion } from "../values/versioned.ts";

const format = "lightcone-history";
const version = 1;

/** Writes a history as JSON, with one event per line. */
export function historyToJson(history: readonly HistoryEvent[]): string {
  const lines = history.map((event) => JSON.stringify(event));
  return `{"format":"${format}","version":${version},"events":[\n${lines.join(",\n")}\n]}\n`;
}

const readHistory = record<{ readonly events: readonly unknown[] }>({ events: listOf(anything()) });

const historyEvent = record<HistoryEvent>({
  kind: oneOf("invoke", "ok", "fail", "info"),
  client: text,
  id: text,
  operation: anything(),
  result: anything(),
  at: integer,
});

function readEvent(event: unknown, index: number): HistoryEvent {
  try {
    return historyEvent(event, `history.events[${index}]`);
  } catch (error) {
    throw withDetail(error, { code: "bad-event", index });
  }
}

/**
 * Reads the output of `historyToJson`. Throws a `Mistake` that names the event, what is wrong and what to do, also if
 * an event cannot follow the earlier ones (`checkHistory`).
 */
export function historyFromJson(json: string): readonly HistoryEvent[] {
  const data = parsed(json, "The history", "write it again with historyToJson.");
  const history = readHistory(withoutVersion(data, format, version, "The history"), "history");
  const events = history.events.map(readEvent);
  checkHistory(events);
  return events;
}

/**
 * Throws a `Mistake` that names the first event that cannot follow the earlier ones. Time must not run backward, and
 * each operation is invoked once and completes at most once.
 */
export function checkHistory(history: readonly HistoryEvent[]): void {
  const isOpen = new Map<string, boolean>();
  let now = -Infinity;
  history.forEach(({ kind, client, id, at }, index) => {
    const refuse = (why: string): never => {
      const mistake = new Mistake(
        `history.events[${index}], the ${kind} of operation "${id}" of ${client}, ${why}`,
      );
      throw withDetail(mistake, { code: "bad-event", index });
    };
    if (at < now) refuse(`is at ${at}, before the event that precedes it: sort the events by time.`);
    now = at;
    const operation = JSON.stringify([client, id]);
    const before = isOpen.get(operation);
    if (kind === "invoke" && before !== undefined)
      refuse(
        "uses an id again: give each new operation a new id, and do not invoke an operation again for a retry.",
      );
    if (kind !== "invoke" && before === undefined)
      refuse("completes what was never invoked: add its invoke.");
    if (kind !== "invoke" && before === false)
      refuse("completes the operation a second time: leave this event out.");
    isOpen.set(operation, kind === "invoke");
  });
}
