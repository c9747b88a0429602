/** A sequence diagram from top to bottom, without any size. */
import type { ExecutionCut } from "@lightcone/simulation";
import { spanOf } from "../../cluster/clock.ts";
import { roughDuration } from "../../words/duration.ts";
import type { Staging } from "../staging.ts";
import { type Arrow, arrowsOf, longTime } from "./arrows.ts";
import { type Beat, finalEvent } from "./beats.ts";
import { blamedMessage, failsWithoutChange } from "./blame.ts";
import { type Excerpt, isFold } from "./excerpt.ts";
import type { Fold } from "./folds.ts";
import { type Mark, unansweredClients } from "./marks.ts";
import { isInPlay } from "./messages.ts";
import { followStates, type State } from "./states.ts";

type Content =
  /** Level arrows that share one label, such as the copies of a broadcast. */
  | { readonly kind: "arrows"; readonly arrows: readonly Arrow[] }
  | { readonly kind: "departure"; readonly arrows: readonly Arrow[] }
  | { readonly kind: "arrival"; readonly arrow: Arrow }
  | State
  | { readonly kind: "mark"; readonly node: number; readonly mark: Mark }
  | {
      readonly kind: "wait" | "fold" | "failure" | "gst";
      readonly nodes: readonly number[];
      readonly words: () => string;
    }
  | { readonly kind: "cut"; readonly cut: ExecutionCut; readonly isEnd: boolean };

/** A row happens at its event, or else at its time. */
export type Row = Content & Pick<Beat, "micros" | "event">;

export function rowsOf(staging: Staging, excerpt: Excerpt): Row[] {
  const { start } = spanOf(staging.layout);
  const arrows = arrowsOf(staging, excerpt);
  const long = longTime(staging, excerpt);
  const states = followStates(staging, excerpt.first);
  const rows = states.first.map((state): Row => ({ ...state, micros: start, event: null }));
  /** The time of the latest beat. It is null at the start and after a fold, where no wait is shown. */
  let reached: number | null = null;
  for (const item of excerpt.beats) {
    if (isFold(item)) {
      rows.push(foldRow(staging, item));
      reached = null;
      continue;
    }
    const { micros, event } = item;
    const contents = [
      ...arrivalRows(item, arrows),
      ...markRows(item),
      ...states.at(item),
      ...failingEventRows(staging, item),
      ...sendingRows(item, arrows),
    ];
    if (contents.length === 0 && item.sent.length === 0) continue;
    const waited = reached === null || explainsWait(item, arrows) ? 0 : micros - reached;
    if (waited >= long && item.cut === null && !item.isGst)
      rows.push({ ...waitRow(staging, item, waited), micros, event });
    for (const content of contents) addRow(staging, rows, { ...content, micros, event });
    reached = micros;
  }
  const all = withoutEchoes([...rows, ...unansweredRows(staging)]);
  return [...all, ...failureRows(staging, all)];
}

/** If neither a state nor a message shows what is wrong with an event, a box on its actor's line marks it. */
function failingEventRows(staging: Staging, beat: Beat): Content[] {
  if (!failsWithoutChange(staging, beat) || blamedMessage(staging, beat) !== undefined) return [];
  return [{ kind: "failure", nodes: [beat.node!], words: () => staging.t("checkFailsHere") }];
}

function showsFailure(row: Row): boolean {
  if (row.kind === "failure") return true;
  if (row.kind === "state") return row.tone === "harm";
  if (row.kind === "mark") return row.mark.kind === "no answer";
  return "arrows" in row && row.arrows.some(({ isWrong }) => isWrong);
}

/** A check of the whole outcome may blame no state and no message. A line below the run then says where it fails. */
function failureRows({ execution, focus, t }: Staging, rows: readonly Row[]): Row[] {
  if (focus === null || rows.length === 0 || rows.some(showsFailure)) return [];
  const { event } = focus;
  return [
    {
      kind: "failure",
      nodes: [],
      words: () => t("checkFailsHere"),
      micros: execution.events[event]!.at,
      event,
    },
  ];
}

/** A client that still waits when the diagram ends, and that never gets an answer. */
function unansweredRows(staging: Staging): Row[] {
  const { execution, layout } = staging;
  const event = finalEvent(staging) ?? layout.timetable.order.at(-1)!;
  const micros = execution.events[event]!.at;
  return unansweredClients(staging, event).map(({ node, mark }) => ({
    kind: "mark",
    node,
    mark,
    micros,
    event,
  }));
}

/** Leaves out a wait that is as long as the previous one, and a harm that a failure recalls although its actor's latest box has it. */
function withoutEchoes(rows: readonly Row[]): Row[] {
  const kept: Row[] = [];
  let lastWait = "";
  for (const row of rows) {
    if (row.kind === "state" && repeatsHarm(kept, row)) continue;
    if (row.kind === "wait" && row.words() === lastWait) continue;
    kept.push(row);
    if (row.kind === "wait") lastWait = row.words();
  }
  return kept;
}

function repeatsHarm(rows: readonly Row[], { node, texts, isRecalled = false }: State): boolean {
  const latest = rows.findLast((row) => row.kind === "state" && row.node === node);
  const isHarm = latest?.kind === "state" && latest.tone === "harm";
  return isRecalled && isHarm && texts.every((text) => latest.texts.includes(text));
}

function arrivalRows({ arrival }: Beat, arrows: ReadonlyMap<number, Arrow>): Content[] {
  if (arrival === null) return [];
  const arrow = arrows.get(arrival)!;
  return [arrow.isLevel ? { kind: "arrows", arrows: [arrow] } : { kind: "arrival", arrow }];
}

/** The arrows that never arrive, and below them those that slant. */
function sendingRows({ sent }: Beat, arrows: ReadonlyMap<number, Arrow>): Content[] {
  const own = sent.map((envelope) => arrows.get(envelope)!);
  const unfinished = own.filter(({ end }) => end === "lost" || end === "open");
  return [
    ...unfinished.map((arrow): Content => ({ kind: "arrows", arrows: [arrow] })),
    ...own
      .filter(({ isLevel }) => !isLevel)
      .map((arrow): Content => ({ kind: "departure", arrows: [arrow] })),
  ];
}

function markRows({ node, mark, cut, isGst }: Beat): Content[] {
  if (isGst) return [{ kind: "gst", nodes: [], words: () => "GST" }];
  if (cut !== null) return [{ kind: "cut", cut: cut.of, isEnd: cut.isEnd }];
  return mark === null ? [] : [{ kind: "mark", node: node!, mark }];
}

const explainsWait = ({ arrival, mark }: Beat, arrows: ReadonlyMap<number, Arrow>): boolean =>
  mark?.kind === "timeout" || arrows.get(arrival!)?.isSlow === true;

function waitRow({ execution, t }: Staging, { node, arrival }: Beat, micros: number): Content {
  const nodes = [node ?? execution.envelopes[arrival!]!.to];
  return { kind: "wait", nodes, words: () => t("later", { time: roughDuration(micros) }) };
}

function foldRow({ execution, t }: Staging, { hidden, repeats }: Fold): Row {
  const messages = hidden.flatMap(({ arrival }) => execution.envelopes[arrival ?? -1] ?? []);
  const [question, answer] = messages;
  const isCall =
    messages.length === 2 * repeats && question!.to === answer!.from && question!.from === answer!.to;
  const words = () =>
    isCall ? t("moreCalls", { count: repeats }) : t("moreMessages", { count: messages.length });
  const { micros, event } = hidden[0]!;
  return {
    kind: "fold",
    nodes: [...new Set(messages.flatMap(({ from, to }) => [from, to]))],
    words,
    micros,
    event,
  };
}

/** Adds a row. An arrow joins the latest ones if it says the same, and if only other actors' states have changed since. */
function addRow(staging: Staging, rows: Row[], row: Row): void {
  const place = rows.findLastIndex(({ kind }) => kind !== "state");
  const latest = rows[place];
  if (!("arrows" in row) || latest?.kind !== row.kind) return void rows.push(row);
  const arrow = row.arrows[0]!;
  const isUnaffected = rows
    .slice(place + 1)
    .every((state) => state.kind === "state" && state.node !== arrow.to && state.node !== arrow.from);
  if (isUnaffected && latest.arrows.every((other) => belongTogether(staging, other, arrow)))
    rows[place] = { ...latest, arrows: [...latest.arrows, arrow] };
  else rows.push(row);
}

/** The copies of a broadcast, or equal answers from several actors. In a game, each arrow needs room for a finger. */
function belongTogether(staging: Staging, a: Arrow, b: Arrow): boolean {
  const { envelopes } = staging.execution;
  const isBroadcast = envelopes[a.envelope]!.sentBy === envelopes[b.envelope]!.sentBy && a.to !== b.to;
  const areAnswers = a.isLevel && a.to === b.to && a.from !== b.from;
  const saySame = a.label === b.label && a.remark() === b.remark() && !a.isWrong && !b.isWrong;
  return saySame && (isBroadcast || areAnswers) && !isInPlay(staging, b.envelope);
}

/** The actors that a row is about. */
export function actorsIn(row: Row): readonly number[] {
  if ("arrows" in row) return row.arrows.flatMap(({ from, to }) => [from, to]);
  return "node" in row ? [row.node] : "nodes" in row ? row.nodes : [];
}
