type Named = { readonly id: string; readonly title?: string | null | undefined };

/** What a note in the cell `here` calls a cell. Readers never see ids, so a cell without a title is named by its place. */
export function cellName(cells: readonly Named[], cell: string, here: string): string {
  if (cell === here) return "this cell";
  const place = cells.findIndex(({ id }) => id === cell);
  const title = cells[place]?.title;
  if (title) return `“${title}”`;
  return place < cells.findIndex(({ id }) => id === here) ? "an earlier cell" : "a later cell";
}
