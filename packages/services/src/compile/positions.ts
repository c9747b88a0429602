/** Lines count from 1, and columns from 0. */
export type Position = { readonly line: number; readonly column: number };

/** Finds the position of an offset. The parser could do that for every node, but few nodes need one. */
export function positionsIn(code: string): (offset: number) => Position {
  const starts = [0];
  for (const end of code.matchAll(/\r\n?|[\n\u2028\u2029]/g)) starts.push(end.index + end[0].length);
  return (offset) => {
    let low = 0;
    let high = starts.length;
    while (high - low > 1) {
      const middle = (low + high) >>> 1;
      if (starts[middle]! <= offset) low = middle;
      else high = middle;
    }
    return { line: low + 1, column: offset - starts[low]! };
  };
}
