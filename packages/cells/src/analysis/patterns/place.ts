/** A place in a text. Line and column start at 1. */
export type Place = { readonly line: number; readonly column: number };

/** The index of a place in a text. */
export const toOffset = (source: string, { line, column }: Place): number =>
  source.split("\n", line - 1).reduce((sum, { length }) => sum + length + 1, column - 1);

export function toPlace(source: string, offset: number): Place {
  const before = source.slice(0, offset).split("\n");
  return { line: before.length, column: before.at(-1)!.length + 1 };
}
