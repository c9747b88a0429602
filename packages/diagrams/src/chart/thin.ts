/** Reduces long series to what a screen can show, so that the size of a drawing has a limit. */

/** A position in the plot, in shares of its width and height. y is null in a gap of a line. */
export type Spot = { readonly x: number; readonly y: number | null };

const columns = 600;

/**
 * Keeps the first, the lowest, the highest and the last spot of each column, so the line keeps every peak. The spots are
 * sorted by x. A gap that is narrower than a crowded column disappears.
 */
export function thinnedLine(spots: readonly Spot[]): readonly Spot[] {
  if (spots.length <= 4 * columns) return spots;
  const byColumn = Array.from({ length: columns + 1 }, (): Spot[] => []);
  for (const spot of spots)
    byColumn[Math.min(columns, Math.max(0, Math.floor(spot.x * columns)))]!.push(spot);
  return byColumn.flatMap((column) => {
    if (column.length <= 4) return column;
    const known = column.filter(({ y }) => y !== null);
    if (known.length === 0) return column.slice(0, 1);
    const lowest = known.reduce((a, b) => (b.y! < a.y! ? b : a));
    const highest = known.reduce((a, b) => (b.y! > a.y! ? b : a));
    const kept = new Set([known[0], lowest, highest, known.at(-1)]);
    return known.filter((spot) => kept.has(spot));
  });
}

/** Keeps one spot in each cell of the finest grid that leaves at most `most`. A spot far from all others stays. */
export function thinnedPoints(spots: readonly Spot[], most: number): readonly Spot[] {
  let kept = spots;
  for (let cells = 256; kept.length > most; cells /= 2) {
    const cellOf = ({ x, y }: Spot) => Math.floor(x * cells) * 1_000 + Math.floor((y! * cells) / 2);
    kept = [...new Map(kept.map((spot) => [cellOf(spot), spot])).values()];
  }
  return kept;
}
