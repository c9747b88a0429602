/** A sequence diagram from top to bottom, without any size. */
import type { ExecutionCut } from "@lightcone/simulation";
import { spanOf } from "../../cluster/clock.ts";
import { roughDuration } from "../../words/duration.ts";
import { nodesInConflict } from "../conflict.ts";
import type { Staging } from "../staging.ts";
import { type Arrow, arrowsOf, longTime } from "./arrows.ts";
import type { Beat } from "./beats.ts";
import { type Excerpt, isFold } from "./excerpt.ts";
import { type Fact, freshFacts } from "./facts.ts";
import type { Fold } from "./folds.ts";
import type { Mark } from "./marks.ts";
import { isInPlay } from "./messages.ts";

type Content =
  /** Level arrows that share one label, such as the copies of a broadcast. */
  | { readonly kind: "arrows"; readonly arrows: readonly Arrow[] }
  | { readonly kind: "departure"; readonly arrows: readonly Arrow[] }
  | { readonly kind: "arrival"; readonly arrow: Arrow }
  | { readonly kind: "state"; readonly node: number; readonly texts: readonly string[]; readonly tone: Tone }
  | { readonly kind: "mark"; readonly node: number; readonly mark: Mark }
  | { readonly kind: "wait" | "fold"; readonly nodes: readonly number[]; readonly text: string }
  | { readonly kind: "cut"; readonly cut: ExecutionCut; readonly isEnd: boolean };

type Tone = "first" | "news" | "harm";

/** A row happens at its event, or else at its time. */
export type Row = Content & Pick<Beat, "micros" | "event">;

const MOST_FACTS = 3;

export function rowsOf(staging: Staging, excerpt: Excerpt): Row[] {
  const { start } = spanOf(staging.layout);
  const arrows = arrowsOf(staging, excerpt);
  const long = longTime(staging, excerpt);
  const shown = new Map(excerpt.first.map(({ node, facts }) => [node, facts]));
  const rows = excerpt.first.flatMap(({ node, facts }) =>
    stateRows(node, freshFacts([], facts), "first").map((row): Row => ({
      ...row,
      micros: start,
      event: null,
    })),
  );
  let reached: number | null = start;
  for (const item of excerpt.beats) {
    if (isFold(item)) {
      rows.push(foldRow(staging, item));
      reached = null;
      continue;
    }
    const { micros, event } = item;
    const contents = [
      ...arrivalRows(item, arrows),
      ...ownRows(staging, item, shown),
      ...sendingRows(item, arrows),
    ];
    const isSilent = contents.length === 0 && item.sent.length === 0;
    if (isSilent) continue;
    const waited = reached === null || explainsWait(item, arrows) ? 0 : micros - reached;
    if (waited >= long && item.cut === null) rows.push({ ...waitRow(staging, item, waited), micros, event });
    for (const content of contents) addRow(staging, rows, { ...content, micros, event });
    reached = micros;
  }
  return rows;
}

function arrivalRows({ arrival }: Beat, arrows: ReadonlyMap<number, Arrow>): Content[] {
  if (arrival === null) return [];
  const arrow = arrows.get(arrival)!;
  return [arrow.isLevel ? { kind: "arrows", arrows: [arrow] } : { kind: "arrival", arrow }];
}

/** The arrows that slant, and those that never arrive. */
const sendingRows = ({ sent }: Beat, arrows: ReadonlyMap<number, Arrow>): Content[] =>
  sent.flatMap((envelope): Content[] => {
    const arrow = arrows.get(envelope)!;
    if (!arrow.isLevel) return [{ kind: "departure", arrows: [arrow] }];
    return arrow.end === "lost" || arrow.end === "open" ? [{ kind: "arrows", arrows: [arrow] }] : [];
  });

/** A state is compared with the last one that was drawn, so nothing is lost in a fold. */
function ownRows(staging: Staging, beat: Beat, shown: Map<number, readonly Fact[]>): Content[] {
  const { event, node, mark, cut, states } = beat;
  if (cut !== null) return [{ kind: "cut", cut: cut.of, isEnd: cut.isEnd }];
  const fresh = new Map(states.map((own) => [own.node, freshFacts(shown.get(own.node) ?? [], own.facts)]));
  for (const own of states) shown.set(own.node, own.facts);
  const blamed = blamedAt(staging, event);
  const evidenceOf = (server: number) => {
    const all = shown.get(server) ?? [];
    return [...new Set([...(fresh.get(server) ?? []), ...all.filter(({ isBlank }) => !isBlank), ...all])];
  };
  return [
    ...(mark === null ? [] : [{ kind: "mark", node: node!, mark } as const]),
    ...[...fresh].flatMap(([each, facts]) => (blamed.includes(each) ? [] : stateRows(each, facts, "news"))),
    ...blamed.flatMap((server) => stateRows(server, evidenceOf(server), "harm")),
  ];
}

/** The servers whose states are the failure of a check, or the first violation. */
function blamedAt(staging: Staging, event: number | null): readonly number[] {
  const { execution, servers, focus } = staging;
  if (focus !== null)
    return event === focus.event ? focus.marked.filter((node) => servers.includes(node)) : [];
  if (event !== execution.violations[0]?.event) return [];
  const inConflict = nodesInConflict(staging, event);
  return inConflict.length > 0
    ? inConflict
    : servers.filter((node) => node === execution.events[event]!.node);
}

/** A harm has a box of its own, after the other facts. */
function stateRows(node: number, facts: readonly Fact[], tone: Tone): Content[] {
  const harms = facts.filter(({ isHarm }) => isHarm).slice(0, MOST_FACTS);
  const others = facts.filter(({ isHarm }) => !isHarm).slice(0, MOST_FACTS - harms.length);
  const rowOf = (own: readonly Fact[], look: Tone): Content[] =>
    own.length === 0 ? [] : [{ kind: "state", node, texts: own.map(({ text }) => text), tone: look }];
  if (harms.length === 0) return rowOf(others, tone);
  return [...(tone === "harm" ? [] : rowOf(others, tone)), ...rowOf(harms, "harm")];
}

const explainsWait = ({ arrival, mark }: Beat, arrows: ReadonlyMap<number, Arrow>): boolean =>
  mark?.kind === "timeout" || arrows.get(arrival!)?.isSlow === true;

function waitRow({ execution, t }: Staging, { node, arrival }: Beat, micros: number): Content {
  const nodes = [node ?? execution.envelopes[arrival!]!.to];
  return { kind: "wait", nodes, text: t("later", { time: roughDuration(micros) }) };
}

function foldRow({ execution, t }: Staging, { hidden, repeats }: Fold): Row {
  const messages = hidden.flatMap(({ arrival }) => execution.envelopes[arrival ?? -1] ?? []);
  const [question, answer] = messages;
  const isCall =
    messages.length === 2 * repeats && question!.to === answer!.from && question!.from === answer!.to;
  const text = isCall ? t("moreCalls", { count: repeats }) : t("moreMessages", { count: messages.length });
  const { micros, event } = hidden[0]!;
  return {
    kind: "fold",
    nodes: [...new Set(messages.flatMap(({ from, to }) => [from, to]))],
    text,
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
  const saySame = a.label === b.label && a.remark === b.remark && !a.isWrong && !b.isWrong;
  return saySame && (isBroadcast || areAnswers) && !isInPlay(staging, b.envelope);
}

/** The actors that a row is about. */
export function actorsIn(row: Row): readonly number[] {
  if ("arrows" in row) return row.arrows.flatMap(({ from, to }) => [from, to]);
  return "node" in row ? [row.node] : "nodes" in row ? row.nodes : [];
}
