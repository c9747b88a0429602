/** Something in a column. `overhead` is the height of what a page repeats above it, such as the head of its table. */
export type Extent = {
  readonly top: number;
  readonly bottom: number;
  readonly overhead: number;
  readonly endsPage?: boolean;
};

/** The fewest pages of this height, filled evenly. A piece that is taller gets a page of its own. */
export function paginate<Piece extends Extent>(pieces: readonly Piece[], height: number): Piece[][] {
  let pages = fill(pieces, height);
  for (let share = 0.95; share > 0.5; share -= 0.05) {
    const shorter = fill(pieces, share * height);
    if (shorter.length > pages.length) break;
    pages = shorter;
  }
  return pages;
}

function fill<Piece extends Extent>(pieces: readonly Piece[], height: number): Piece[][] {
  const pages: Piece[][] = [[]];
  for (const piece of pieces) {
    const [first] = pages.at(-1)!;
    if (
      first !== undefined &&
      (pages.at(-1)!.at(-1)!.endsPage || first.overhead + piece.bottom - first.top > height)
    )
      pages.push([]);
    pages.at(-1)!.push(piece);
  }
  return pages;
}
