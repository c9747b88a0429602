/** The view of a state whose protocol describes none. */
import type { LogView, StateView, Value, ViewPart, ViewText } from "@lightcone/simulation";
import { defaultRoleAndTerm } from "@lightcone/simulation/parts";
import { isList, isRecord } from "../words/inspect.ts";
import { clip } from "../words/visible.ts";

/** One part for each field. A list named `log` or `entries` becomes a log, and deep records are taken apart. */
export function defaultView(state: Value): StateView {
  if (!isRecord(state)) return state === null ? {} : { state: partOf("state", state) };
  const roleAndTerm = defaultRoleAndTerm(state);
  const parts = Object.entries(state).flatMap(([key, value]): [string, ViewPart][] => {
    if (key === "currentTerm" && value === roleAndTerm.term) return [];
    if (key === "role" || key === "term")
      return [[key, typeof value === "number" && key === "term" ? value : plain(value)]];
    if (!isRecord(value) || Object.values(value).every(isText)) return [[key, partOf(key, value)]];
    return Object.entries(value).map(([inner, part]) => [`${key}.${inner}`, partOf(inner, part)]);
  });
  return { ...Object.fromEntries(parts), ...roleAndTerm };
}

const isText = (value: Value): value is ViewText => value === null || typeof value !== "object";

function partOf(key: string, value: Value): ViewPart {
  if (isText(value)) return value;
  // The indices are those of the array: the state does not say whether its author counts from 1.
  return isList(value) && ["log", "entries"].includes(key)
    ? { entries: value.map(entryOf), first: 0 }
    : plain(value);
}

function entryOf(entry: Value): LogView["entries"][number] {
  if (isText(entry)) return entry;
  if (!isRecord(entry) || typeof entry["term"] !== "number") return wordsIn(entry);
  const { term, ...rest } = entry;
  return { text: wordsIn(rest), term };
}

const DEPTH = 4;
const MOST = { items: 40, characters: 400 };

/** The values without their names, which a box has no room for: `put x 1`. */
const wordsIn = (value: Value, depth = DEPTH): string =>
  isText(value) || depth === 0
    ? plain(value, 0)
    : Object.values(value)
        .slice(0, MOST.items)
        .map((part) => wordsIn(part, depth - 1))
        .join(" ");

/** A value with little punctuation: `A: 1, B: (2, 3)`. */
export function plain(value: Value, depth = DEPTH): string {
  if (isText(value)) return String(value ?? "–");
  if (depth === 0) return "…";
  const all = Object.entries(value);
  const items = all
    .slice(0, MOST.items)
    .map(([key, part]) => (isList(value) ? "" : `${key}: `) + plain(part, depth - 1));
  const text = clip([...items, ...(all.length > MOST.items ? ["…"] : [])].join(", "), MOST.characters);
  return text === "" ? "–" : depth === DEPTH ? text : `(${text})`;
}
