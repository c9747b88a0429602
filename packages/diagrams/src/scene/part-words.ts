/** Parts of views, operations and messages in a few words. */
import { inOneLanguage } from "@lightcone/base";
import type { Execution, LogView, StateView, Value, ViewPart, ViewText } from "@lightcone/simulation";
import { type Naming, notate } from "../game/notation.ts";
import { isSame } from "../same.ts";
import { plain } from "../state/default-view.ts";
import { gaugeWords, isGauge } from "../state/gauges.ts";
import { markWords } from "../state/intervals.ts";
import { partIn, short } from "../state/rows.ts";
import { isList, isRecord } from "../words/inspect.ts";
import { messageType } from "../words/message.ts";
import { labelIn } from "../words/phrases.ts";
import { brief, readable } from "../words/visible.ts";
import { english, unworded, type Wording } from "../words/wording.ts";

const LONGEST = 60;

const list = (items: readonly string[]) => (items.length === 0 ? "–" : brief(items.join(", "), LONGEST));

export type Entry = { readonly text: string; readonly term: string | number | null };

/** An entry of a log in one form; null for a hole. */
export function entryOf(entry: LogView["entries"][number] | undefined, t = english): Entry | null {
  if (entry === undefined || entry === null) return null;
  return typeof entry === "object"
    ? { text: short(entry.text, t), term: entry.term ?? null }
    : { text: short(entry, t), term: null };
}

/** Whether a field differs between two views. */
export const differs = (a: StateView, b: StateView, field: string): boolean =>
  !isSame((partIn(a, field) ?? null) as Value, (partIn(b, field) ?? null) as Value);

/** The index up to which a log is committed. */
export const committedIn = (part: ViewPart | undefined): number | undefined =>
  (part as Partial<LogView> | null | undefined)?.committed;

export const partWords = (part: ViewPart | undefined, t: Wording): string =>
  typeof part !== "object" || part === null ? short(part, t) : inOneLanguage(() => describePart(part, t));

function describePart(part: Extract<ViewPart, object>, t: Wording): string {
  if (isGauge(part)) return gaugeWords(part, t);
  if ("decided" in part) return short(part.decided, t);
  if ("entries" in part && !Array.isArray(part)) {
    const { entries } = part as LogView;
    const last = entries.slice(-4).map((entry) => entryOf(entry, t)?.text ?? "–");
    return list(entries.length > last.length ? ["…", ...last] : last);
  }
  if ("versions" in part)
    return list(part.versions.slice(0, 8).map(({ key, value }) => `${short(key)} = ${short(value, t)}`));
  if ("queue" in part)
    return list(
      part.queue
        .slice(0, 20)
        .filter((item) => item !== null)
        .map((item) => short(item, t)),
    );
  if ("interval" in part) {
    const [from = 0, to = 0] = part.interval.map(Math.round);
    return [short(part.text ?? t("range", { from, to: `${to} ms` })), ...markWords(part, t)].join(", ");
  }
  if ("ring" in part) return list([...new Set(part.ring.map(({ owner }) => owner))].slice(0, 12));
  if ("tree" in part) {
    const head = part.tree.find(({ id }) => id === part.head);
    return head
      ? t("treeHead", { item: short(head.text ?? head.id) })
      : t("treeItems", { count: part.tree.length });
  }
  return list((part as readonly ViewText[]).slice(0, 20).map((item) => short(item, t)));
}

/** The values of an operation without their names: `write x`. Its `f` comes first. The names of moves contain it. */
export function operationWords(operation: Value | undefined, t: Naming = english): string {
  if (!isRecord(operation ?? null)) return resultWords(operation ?? null, t);
  const { f, ...rest } = operation as Readonly<Record<string, Value>>;
  const values = [f, ...Object.values(rest)].filter((value) => value !== undefined && value !== null);
  return brief(values.map((value) => plain(value!)).join(" "), LONGEST);
}

export const resultWords = (result: Value, t: Naming): string =>
  result === null || result === "" || (isList(result) && result.length === 0)
    ? t("resultNothing")
    : brief(plain(result), LONGEST);

/** The short label of a message: the author's, or else its type. The names of moves and the keys of steps contain the recorded form. */
export function labelOf(execution: Execution, message: number, t: Naming = english): string {
  const worded = execution.appearance?.labels?.[message];
  if (!worded) return messageType(execution.messages[message] ?? null);
  if (t === notate || t === unworded) return brief(worded, 40);
  return readable(labelIn(execution, worded, t as Wording), 40);
}
