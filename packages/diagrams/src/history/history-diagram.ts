import { plainCount } from "@lightcone/base";
import { allowedWords, clientName, type Evidence, type Operation, type Verdict } from "@lightcone/histories";
import type { HistoryEvent, Value } from "@lightcone/simulation";
import { tenth } from "../space-time/frame.ts";
import { shortened, textWidth, wrap } from "../space-time/type-size.ts";
import { isRecord } from "../words/inspect.ts";
import { brief } from "../words/visible.ts";
import { aligned } from "./aligned.ts";
import { type Axis, axisOf, type Span } from "./axis.ts";
import type { EffectMark, HistoryDrawing, HistoryLane, OperationBar, Refutation } from "./drawing.ts";
import { effectsOf } from "./effects.ts";
import { rowsOf } from "./rows.ts";
import { type Selection, selectionOf } from "./selection.ts";
import { type Describe, describePlainly, fieldWords, reasonOf, summaryOf, tell, type Told } from "./words.ts";

export type HistoryDiagramOptions = {
  /** The minimum width in pixels. The diagram becomes wider if its events need the room. */
  readonly width?: number;
  /** Keeps to that width, as a phone needs it, with labels above thin bars and more rows. */
  readonly isNarrow?: boolean;
  /**
   * The maximum number of operations in the diagram. For a history that is not linearizable, these are the last ones
   * before the unexplained response.
   */
  readonly most?: number;
  /** Describes an operation in a few characters. Default: a call with its result, such as `read() → 1`. */
  readonly describe?: Describe;
  /** Names the part of the object that an operation belongs to, as the specification does. Default: its `key`. */
  readonly partOf?: (operation: Value) => string;
  /**
   * Whether the diagram explains in words why no order exists. Set it to false if the page shows the explanation
   * elsewhere.
   */
  readonly explains?: boolean;
};

/** A row has boxes with their labels inside, or thin bars with their labels above. `top` is the space above them. */
const ROWS = { wide: { height: 56, top: 20, bar: 32 }, narrow: { height: 38, top: 22, bar: 10 } };
/** The least distance between two events, and the room for an arrow and around a label. */
const ROOM = { event: 10, arrow: 44, label: 12 };
const LONGEST_LABEL = 260;
const LINE = 18;
const EDGE = { top: 6, right: 12, name: 130 };

/**
 * The diagram of a history: a lane for each client, a bar from each invocation to its response, and the verdict of a
 * checker. Events are placed in their order, because only the order matters. The times are in the operations'
 * sentences.
 */
export function historyDiagram(
  history: readonly HistoryEvent[],
  verdict: Verdict | null,
  {
    width = 960,
    isNarrow = false,
    most = 80,
    describe = describePlainly,
    partOf = keyOf,
    explains = true,
  }: HistoryDiagramOptions = {},
): HistoryDrawing {
  const drawn = aligned(history, verdict);
  const evidence = drawn?.kind === "illegal" ? drawn.evidence : null;
  const selection = selectionOf(history, drawn, ({ operation }) => partOf(operation) || null, most);
  const hasArrow = evidence !== null && selection.witness !== undefined && isAboutOrder(evidence);
  const names = rowsOf(selection.operations).clients.map((client) => brief(client, 24));
  const left =
    Math.ceil(Math.min(EDGE.name, Math.max(0, ...names.map((name) => textWidth(name, "name"))))) + 24;
  const told = tell(history, verdict, describe, selection.operations).map((one) => ({
    ...one,
    text: shortened(one.fate === "blocking" ? `✗ ${one.text}` : one.text, LONGEST_LABEL, "name"),
  }));
  const { places } = selection;
  const room = { left, right: width - EDGE.right, gap: isNarrow ? 0 : ROOM.event };
  const axis = axisOf(places, isNarrow ? [] : spansOf(told, selection, hasArrow), room);
  const labels = isNarrow ? new Map(told.map((one) => [one.operation.index, wholeLabel(axis, one)])) : null;
  const collide = (earlier: Operation, later: Operation) =>
    labels !== null && labels.get(earlier.index)!.to + 4 > labels.get(later.index)!.from;
  const rows = rowsOf(selection.operations, collide);
  const row = isNarrow ? ROWS.narrow : ROWS.wide;
  const allowed = evidence && allowedLabel(axis, evidence);
  // The allowed answers get a line of their own below the wrong one.
  const wrong = allowed && told.find(({ fate }) => fate === "blocking");
  const tallRow = wrong ? rows.rowOf(wrong.operation) : Infinity;
  const topOf = (number: number) => EDGE.top + number * row.height + (number > tallRow ? LINE : 0);
  const frame: Frame = {
    ...axis,
    places,
    isNarrow,
    barHeight: row.bar,
    barAt: (number) => topOf(number) + row.top,
    bottom: topOf(rows.count),
  };
  const bars = told.map((one) => barOf(frame, rows, one, labels?.get(one.operation.index)));
  const conflict = conflictMark(frame, bars, selection.witness, hasArrow);
  const effects = effectMarks(frame, bars, drawn, conflict === undefined);
  const below = frame.bottom + (effects.some(({ state }) => state !== null) ? 26 : 4);
  const reason = explains && evidence ? reasonOf(evidence) : null;
  const refutation = refutationOf(frame, drawn, below, reason);
  const lastLine = below + ((refutation?.lines.length ?? 0) + 1) * LINE;
  return {
    width: tenth(frame.right + EDGE.right),
    height: lastLine + 12,
    summary: summaryOf(history, verdict),
    lanes: lanesOf(frame, rows, names),
    bars,
    effects,
    refutation,
    ...(conflict && { conflict }),
    ...(wrong && { allowed: { text: allowed.text, at: { x: allowed.x, y: topOf(tallRow + 1) - 6 } } }),
    timeAt: { x: isNarrow ? 12 : left, y: lastLine },
    note: noteOf(selection, frame.right, lastLine),
  };
}

type Rows = ReturnType<typeof rowsOf>;

type Frame = Axis & {
  readonly places: readonly number[];
  readonly isNarrow: boolean;
  readonly barHeight: number;
  readonly barAt: (row: number) => number;
  readonly bottom: number;
};

const keyOf = (operation: Value): string => {
  if (typeof operation !== "object" || operation === null || !("key" in operation)) return "";
  return typeof operation.key === "string" ? operation.key : JSON.stringify(operation.key);
};

/** Whether the witness contradicts the other operation by ending before it begins. */
const isAboutOrder = ({ conflict, blocking }: Evidence): boolean =>
  conflict !== undefined &&
  ["overwritten", "missing", "stale"].includes(conflict.kind) &&
  (conflict.operation.returned ?? Infinity) < blocking.invoked;

/** Each box holds its label, and an arrow fits between the operations that conflict. */
const spansOf = (told: readonly Told[], { places, witness }: Selection, hasArrow: boolean): Span[] =>
  told.flatMap(({ operation, text, fate }) => {
    const { invoked, returned } = operation;
    const to = returned !== null && places.includes(returned) ? returned : null;
    const box = { from: invoked, to, length: textWidth(text, "name") + ROOM.label };
    return hasArrow && fate === "blocking"
      ? [box, { from: witness!.returned!, to: invoked, length: ROOM.arrow }]
      : [box];
  });

/** A label that begins at its bar, or further left if it would pass the edge. */
function wholeLabel(axis: Axis, { operation: { invoked }, text: whole }: Told) {
  const text = shortened(whole, axis.right - axis.left, "name");
  const width = textWidth(text, "name");
  const from = Math.min(axis.at(invoked), axis.right - width);
  return { text, from, to: from + width };
}

/** The allowed answers, centered on the wrong one. A shortened list would be false, so a long one is left out. */
function allowedLabel(axis: Axis, evidence: Evidence) {
  const words = allowedWords(evidence);
  if (words === undefined) return null;
  const text = brief(`allowed: ${words}`, 400);
  const width = textWidth(text, "name");
  if (width > axis.right - axis.left) return null;
  const { invoked, returned } = evidence.blocking;
  const centered = (axis.at(invoked) + axis.at(returned!) - width) / 2;
  return { text, x: tenth(Math.max(axis.left, Math.min(centered, axis.right - width))) };
}

function barOf(
  frame: Frame,
  rows: Rows,
  { operation, text, fate, sentence }: Told,
  label?: ReturnType<typeof wholeLabel>,
): OperationBar {
  const { invoked, returned } = operation;
  const isOpenLeft = !frame.places.includes(invoked);
  const isOpenRight = returned === null || !frame.places.includes(returned);
  const from = isOpenLeft ? frame.left : frame.at(invoked);
  const to = isOpenRight ? frame.right : frame.at(returned);
  const y = frame.barAt(rows.rowOf(operation));
  return {
    operation,
    client: rows.clientOf(operation),
    fate,
    at: { x: tenth(from), y },
    width: tenth(to - from),
    height: frame.barHeight,
    isOpenLeft,
    isOpenRight,
    label: label?.text ?? text,
    labelAt: label
      ? { x: tenth(label.from), y: y - 5 }
      : { x: tenth((from + to - textWidth(text, "name")) / 2), y: y + 20 },
    sentence,
  };
}

function lanesOf(frame: Frame, rows: Rows, names: readonly string[]): HistoryLane[] {
  return rows.clients.map((fullName, client) => {
    const y = frame.barAt(rows.firstRow(client)) + frame.barHeight / 2;
    return {
      client,
      name: shortened(names[client]!, EDGE.name, "name"),
      fullName: brief(fullName, 200),
      nameAt: { x: frame.left - 12, y: tenth(y + 4.5) },
      from: { x: frame.left, y },
      to: { x: tenth(frame.right), y },
    };
  });
}

function conflictMark(
  frame: Frame,
  bars: readonly OperationBar[],
  witness: Operation | undefined,
  hasArrow: boolean,
): HistoryDrawing["conflict"] {
  const first = bars.find(({ operation }) => operation === witness);
  const second = bars.find(({ fate }) => fate === "blocking");
  if (first === undefined || second === undefined) return undefined;
  const operation = first.operation.index;
  if (!hasArrow) return { operation, arrow: null, label: null };
  const from = { x: tenth(first.at.x + first.width), y: first.at.y + first.height / 2 };
  const to = { x: tenth(second.at.x - 2), y: second.at.y + second.height / 2 };
  const text = `ends before ${brief(clientName(second.operation.client), 24)} asks`;
  const at = { x: tenth(Math.max(frame.left, from.x - 0.9 * textWidth(text, "name"))), y: first.at.y - 7 };
  return { operation, arrow: { from, to }, label: frame.isNarrow ? null : { text, at } };
}

function effectMarks(
  frame: Frame,
  bars: readonly OperationBar[],
  verdict: Verdict | null,
  hasStates: boolean,
): EffectMark[] {
  const drawn = new Map(bars.map((bar) => [bar.operation.index, bar]));
  const isOne = new Set(bars.map(({ operation }) => keyOf(operation.operation))).size === 1;
  let free = -Infinity;
  return effectsOf(verdict).flatMap(({ placement: { operation, state }, order, moment }) => {
    const bar = drawn.get(operation.index);
    if (bar === undefined || moment > frame.places.at(-1)! + 1) return [];
    const x = tenth(frame.at(moment));
    const text = brief(
      isRecord(state as Value) ? fieldWords(state as Value) : (JSON.stringify(state) ?? ""),
      12,
    );
    const half = textWidth(text, "name") / 2;
    const hasRoom = hasStates && isOne && x - half > free;
    if (hasRoom) free = x + half + 4;
    return {
      operation: operation.index,
      client: bar.client,
      order,
      at: { x, y: bar.at.y + (frame.isNarrow ? bar.height / 2 : bar.height) },
      state: hasRoom
        ? { text, at: { x, y: tenth(frame.bottom + 18) }, from: { x, y: tenth(frame.bottom + 6) } }
        : null,
    };
  });
}

function refutationOf(
  frame: Frame,
  verdict: Verdict | null,
  below: number,
  reason: string | null,
): Refutation | null {
  if (verdict?.kind !== "illegal") return null;
  const { blocking } = verdict.evidence;
  const x = tenth(frame.at(blocking.returned!));
  const start = frame.left;
  const text = reason === null ? [] : wrap(reason, frame.right - start, "name");
  return {
    from: { x, y: EDGE.top },
    to: { x, y: tenth(frame.bottom) },
    lines: text.map((line, i) => ({
      text: line,
      at: { x: tenth(start), y: tenth(below + (i + 1) * LINE) },
    })),
  };
}

function noteOf({ left }: Selection, right: number, y: number): HistoryDrawing["note"] {
  if (left === 0) return null;
  const text = `${plainCount(left, "more operation is", "more operations are")} not drawn.`;
  return { text, at: { x: tenth(right - textWidth(text, "name")), y } };
}
