/** The column for the caret near a column of this line: never in its indentation, and never beyond its end. */
export const findCaretColumn = (line: string, column: number): number =>
  Math.min(Math.max(column, line.search(/\S|$/) + 1), line.length + 1);
