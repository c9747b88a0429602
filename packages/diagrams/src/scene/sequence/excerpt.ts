/** Chooses the beats and the messages that a sequence diagram shows. */
import { once } from "@lightcone/base";
import type { Staging } from "../staging.ts";
import { type Beat, type Beats, beatsOf } from "./beats.ts";
import { type Fold, foldsIn } from "./folds.ts";

export type Excerpt = {
  readonly first: Beats["first"];
  /** A fold stands in the place of its beats. */
  readonly beats: readonly (Beat | Fold)[];
  /** The number of messages that are neither drawn nor folded. */
  readonly omitted: number;
};

export const isFold = (item: Beat | Fold): item is Fold => "hidden" in item;

const knownBeats = once(beatsOf);

/** The whole run, with its repetitions folded. */
export function wholeRun(staging: Staging): Excerpt {
  const { first, last, beats } = knownBeats(staging);
  const arriving = new Set(beats.map(({ arrival }) => arrival));
  const drawing = beats.filter(
    (beat) => drawsSomething(beat) || beat.sent.some((envelope) => !arriving.has(envelope)),
  );
  const places = new Map(beats.map((beat, place) => [beat, place]));
  const kept: (Beat | Fold | null)[] = [...beats];
  for (const fold of foldsIn(staging, drawing, last)) {
    const from = places.get(fold.hidden[0]!)!;
    kept.fill(null, from, places.get(fold.hidden.at(-1)!)! + 1)[from] = fold;
  }
  return { first, beats: withoutStrays(kept.filter((item) => item !== null)), omitted: 0 };
}

const drawsSomething = ({ arrival, mark, cut, news }: Beat): boolean =>
  arrival !== null || mark !== null || cut !== null || news.length > 0;

/** A message belongs to the fold in which it arrives. */
function withoutStrays(items: readonly (Beat | Fold)[]): (Beat | Fold)[] {
  const folded = new Set(items.filter(isFold).flatMap(({ hidden }) => hidden.map(({ arrival }) => arrival)));
  return items.map((item) =>
    isFold(item) ? item : { ...item, sent: item.sent.filter((envelope) => !folded.has(envelope)) },
  );
}

/** Only the events and the messages that explain a failure, and the faults. */
export function causesOnly(staging: Staging): Excerpt {
  const { execution, focus } = staging;
  const { first, beats } = knownBeats(staging);
  const messages = new Set([
    ...focus!.messages,
    ...beats.flatMap(({ event, sent }) => (event === focus!.event ? sent : [])),
  ]);
  const senders = new Set([...messages].map((envelope) => execution.envelopes[envelope]!.sentBy));
  const isCause = ({ event, arrival, mark, cut }: Beat) =>
    cut !== null ||
    messages.has(arrival!) ||
    focus!.steps.includes(event!) ||
    senders.has(event!) ||
    ["crash", "restart", "pause"].includes(mark?.kind ?? "");
  const kept = beats.filter(isCause).map((beat) => ({
    ...beat,
    sent: beat.sent.filter((envelope) => messages.has(envelope)),
  }));
  const countIn = (some: readonly Beat[]) =>
    new Set(some.flatMap(({ arrival, sent }) => [arrival ?? [], sent].flat())).size;
  return { first, beats: kept, omitted: countIn(beats) - countIn(kept) };
}
