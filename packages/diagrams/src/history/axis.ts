/** The time axis of a history. Only the order of events matters, so each gets the room that its labels need. */
export type Axis = {
  readonly left: number;
  readonly right: number;
  /** The horizontal position of a moment, which is given in event indexes. Later moments than the last are near the edge. */
  readonly at: (moment: number) => number;
};

/** The least distance between two events, in pixels. Without `to`, it is the distance to the right edge. */
export type Span = { readonly from: number; readonly to: number | null; readonly length: number };

type Room = { readonly left: number; readonly right: number; readonly gap: number };

/** Places the events with the indexes `places` at least `gap` apart. The axis fills the room, and exceeds it if it must. */
export function axisOf(places: readonly number[], spans: readonly Span[], { left, right, gap }: Room): Axis {
  const offsets = new Map<number | null, number>();
  let length = 0;
  for (const place of [...places, null]) {
    const ends = spans.filter(({ to }) => to === place).map((span) => offsets.get(span.from)! + span.length);
    length = Math.max(length + gap, ...ends);
    offsets.set(place, length);
  }
  const spare = Math.max(0, right - left - length) / (places.length + 1);
  const xs = [left, ...[...offsets.values()].map((offset, i) => left + offset + (i + 1) * spare)];
  const moments = [places[0]! - 1, ...places, places.at(-1)! + 1];
  return {
    left,
    right: xs.at(-1)!,
    at(moment) {
      const next = moments.findIndex((each) => each >= moment);
      if (next <= 0) return xs.at(next)!;
      const share = (moment - moments[next - 1]!) / (moments[next]! - moments[next - 1]!);
      return xs[next - 1]! + share * (xs[next]! - xs[next - 1]!);
    },
  };
}
