/** Decides whether the runs of a scene are drawn as sequence diagrams, and how large. */
import type { LogView } from "@lightcone/simulation";
import { partIn } from "../../state/rows.ts";
import { isServiceState } from "../../words/shown-facts.ts";
import type { Size } from "../floor/floor.ts";
import { clamp } from "../floor/marks.ts";
import { entryOf } from "../part-words.ts";
import type { Staging } from "../staging.ts";
import { hasArrows, sequenceOf } from "./diagram.ts";

/** The author has chosen this view, or it is the default: for a failure or for services, in place of cards. */
function wantsSequence(staging: Staging): boolean {
  const { execution, view, focus } = staging;
  if (execution.appearance?.as !== undefined) return execution.appearance.as === "sequence";
  if (view === "logs") return failsEarly(staging) && hasArrows(staging);
  const isOfServices = execution.states.some(isServiceState);
  return view === "cards" && (focus !== null || isOfServices) && hasArrows(staging);
}

/** The most messages of a short run, and the most entries of a log that a box can list. */
const SHORT = { messages: 20, entries: 4 };

/** Logs show only the result of a failure. A short run can show its cause too, if a box has all of each log: it omits terms. */
function failsEarly({ execution, focus, figure, samples }: Staging): boolean {
  if (focus === null || figure === null) return false;
  const messages = execution.envelopes.filter(({ sentBy }) => sentBy < focus.event);
  const logs = samples.map((view) => (partIn(view, figure) as Partial<LogView> | undefined)?.entries ?? []);
  const terms = new Set(logs.flat().flatMap((entry) => entryOf(entry)?.term ?? []));
  return (
    messages.length <= SHORT.messages &&
    terms.size <= 1 &&
    logs.every(({ length }) => length <= SHORT.entries)
  );
}

/** With its caption and its bar, a default diagram fits a laptop's window, or a phone's. A chosen one may be higher. */
const MOST = { wide: 500, upright: 580, chosen: 780 };
const LEAST_HEIGHT = 130;
/** A slide is enlarged, so its text may shrink as much as that of cards. */
const LEAST_MAGNIFICATION = 0.8;
/** The width that each actor needs in runs side by side. */
const ACTOR = 100;

export type Frame = {
  readonly width: number;
  /** The width that decides, so that the served picture and the live one agree. */
  readonly typical: number;
  readonly isUpright: boolean;
};

export type SequenceSize = Size & { readonly columns: number; readonly magnification: number };

/** `shown` are the runs after the reader's moves. Their diagrams may be higher than the original ones, but never lower. */
export function sequenceSize(
  originals: readonly Staging[],
  shown: readonly Staging[],
  { width, typical, isUpright }: Frame,
): SequenceSize | null {
  if (!originals.every(wantsSequence)) return null;
  const columns = columnsFor(originals, typical);
  const rows = originals.length / columns;
  const isChosen = originals.every(({ execution }) => execution.appearance?.as === "sequence");
  const byDefault = isUpright ? MOST.upright : MOST.wide;
  const share = rows > 1 ? 1.4 / rows : 1;
  const most = (isChosen ? MOST.chosen : byDefault) * share;
  const usual = Math.max(LEAST_HEIGHT, heightOf(originals, typical / columns, most));
  if (usual > most) return null;
  const height = Math.max(usual, heightOf([...originals, ...shown], width / columns, most));
  if (height > MOST.chosen + LEAST_HEIGHT) return null;
  return { width: Math.floor(width / columns), height, columns, magnification: 1 };
}

/**
 * Shrinks diagrams to the height of `room`. If their text would become too small, they stay higher than the room, and scroll.
 * Null if the room is too narrow for the actors.
 */
export function sizeWithin(stagings: readonly Staging[], room: Size): Omit<SequenceSize, "columns"> | null {
  const needed = heightOf(stagings, room.width, room.height / LEAST_MAGNIFICATION);
  const magnification = clamp(room.height / needed, LEAST_MAGNIFICATION, 1);
  const heightUpTo = (most: number) => heightOf(stagings, room.width / magnification, most);
  const available = Math.round(room.height / magnification);
  if (heightUpTo(available) <= available) return { ...room, magnification };
  // A diagram that scrolls anyway can have as much detail as on the page.
  const height = Math.ceil(magnification * heightUpTo(MOST.wide));
  return height === Infinity ? null : { width: room.width, height, magnification };
}

/** The height of the highest diagram, or `Infinity` if one cannot be drawn. */
function heightOf(stagings: readonly Staging[], width: number, most: number): number {
  return Math.max(
    ...stagings.map((staging) => sequenceOf(staging, Math.floor(width), most)?.height ?? Infinity),
  );
}

/** The number of columns for runs side by side. Four runs form a square. */
export const mostColumns = (runs: number): number => (runs === 4 ? 2 : runs);

function columnsFor(stagings: readonly Staging[], width: number): number {
  const columns = mostColumns(stagings.length);
  const fits = ({ servers, clients }: Staging) =>
    ACTOR * (servers.length + clients.length) <= width / columns;
  return columns > 1 && stagings.every(fits) ? columns : 1;
}
