type Row = readonly (string | number)[];

/** Prints aligned columns. A column of figures is aligned to the right. */
export function printTable(head: Row, rows: readonly Row[]): void {
  if (rows.length === 0) return;
  const lines = [head, ...rows].map((row) => row.map((cell) => cell.toLocaleString("en")));
  const pads = head.map((_, column) => {
    const cells = lines.map((line) => line[column] ?? "");
    const width = Math.max(...cells.map(({ length }) => length));
    const hasFigures = cells.slice(1).every((cell) => !/[a-z]{3}/i.test(cell));
    return (cell = "") => (hasFigures ? cell.padStart(width) : cell.padEnd(width));
  });
  for (const line of lines)
    console.log(
      pads
        .map((pad, column) => pad(line[column]))
        .join("  ")
        .trimEnd(),
    );
  console.log("");
}
