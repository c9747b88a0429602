/** Folds repetition: of many stretches that differ only in their numbers, the first and the last remain. */
import type { Staging } from "../staging.ts";
import type { Beat, Beats } from "./beats.ts";
import { arrowLabel, isInPlay, isStruck } from "./messages.ts";

export type Fold = { readonly hidden: readonly Beat[]; readonly repeats: number };

const LEAST_REPEATS = 4;
const LONGEST_STRETCH = 16;

/** The folds of the beats that draw something. */
export function foldsIn(staging: Staging, beats: readonly Beat[], last: Beats["last"]): Fold[] {
  const keys = beats.map((beat) => (mustStay(staging, beat, last) ? null : keyOf(staging, beat)));
  const folds: Fold[] = [];
  for (let from = 0; from < beats.length; from++) {
    const { length, repeats } = longestRepetition(keys, from);
    const hidden = beats.slice(from + length, from + length * (repeats - 1));
    if (repeats < LEAST_REPEATS || hidden.every(({ arrival }) => arrival === null)) continue;
    folds.push({ hidden, repeats: repeats - 2 });
    from += length * repeats - 1;
  }
  return folds;
}

function longestRepetition(keys: readonly (string | null)[], from: number) {
  let best = { length: 1, repeats: 1 };
  for (let length = 1; length <= LONGEST_STRETCH && keys[from + length - 1] != null; length++) {
    let end = from + length;
    while (end < keys.length && keys[end] === keys[end - length]) end++;
    const repeats = Math.floor((end - from) / length);
    if (repeats >= LEAST_REPEATS && length * (repeats - 2) > best.length * (best.repeats - 2))
      best = { length, repeats };
  }
  return best;
}

const withoutNumbers = (text: string): string => text.replaceAll(/\d+/g, "#");

function keyOf(staging: Staging, { node, arrival, mark, news }: Beat): string {
  const sender = staging.execution.envelopes[arrival ?? -1]?.from;
  const label = arrival === null ? "" : withoutNumbers(arrowLabel(staging, arrival));
  // The words around a number can change with it, as from "1 cent" to "2 cents".
  const changes = news.map(({ facts }) => facts.map(({ field, text }) => (/\d/.test(text) ? field : text)));
  return JSON.stringify([node, sender, label, mark?.kind, changes]);
}

/** Faults, harms, and messages that the reader must reach. A harm that lasts is still there in the last stretch. */
function mustStay(staging: Staging, beat: Beat, last: Beats["last"]): boolean {
  const { execution, focus } = staging;
  const { event, arrival, sent, mark, news } = beat;
  const isNeeded = (envelope: number) => {
    const { fate, isCopy } = execution.envelopes[envelope]!;
    return fate !== "delivered" || isCopy || isStruck(staging, envelope) || isInPlay(staging, envelope);
  };
  const lasts = (node: number, field: string) =>
    last.some((own) => own.node === node && own.facts.some((fact) => fact.field === field && fact.isHarm));
  return (
    event === null ||
    event === focus?.event ||
    event === execution.appearance?.wrongAnswer ||
    event === execution.violations[0]?.event ||
    (mark !== null && mark.kind !== "timer" && mark.kind !== "timeout") ||
    [arrival ?? [], sent].flat().some(isNeeded) ||
    news.some(({ node, facts }) => facts.some(({ field, isHarm }) => isHarm && !lasts(node, field)))
  );
}
