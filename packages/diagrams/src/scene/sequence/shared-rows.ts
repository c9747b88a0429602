/** Finds the rows that compared runs have in common, so that their diagrams can draw them at the same height. */
import type { Staging } from "../staging.ts";
import type { Arrow } from "./arrows.ts";
import type { Row } from "./rows.ts";

export type RunRows = { readonly staging: Staging; readonly rows: readonly Row[] };

/** The rows that share a height, by the indices of their runs. */
export type Level = ReadonlyMap<number, Row>;

type KeyedLevel = { readonly key: string; readonly micros: number; readonly rows: Level };

/** All rows of all runs. Each run keeps its order, so equal rows that come in different orders do not all share a level. */
export function levelsOf(runs: readonly RunRows[]): Level[] {
  const levels = runs.map(({ staging, rows }, run) =>
    rows.map((row): KeyedLevel => ({
      key: keyOf(staging, row),
      micros: row.micros,
      rows: new Map([[run, row]]),
    })),
  );
  return levels.reduce(merged).map(({ rows }) => rows);
}

/** Two rows are the same if the same actors do the same at the same time. The fate of a message and a verdict may differ. */
function keyOf({ execution: { nodes, envelopes } }: Staging, row: Row): string {
  const named = ({ from, to, label }: Arrow) => [nodes[from], nodes[to], label];
  if ("arrows" in row)
    return JSON.stringify(row.arrows.map((arrow) => [envelopes[arrow.envelope]!.sentAt, ...named(arrow)]));
  const at = (...parts: readonly unknown[]) => JSON.stringify([row.kind, row.micros, ...parts]);
  if (row.kind === "arrival") return at(named(row.arrow));
  if (row.kind === "state") return at(nodes[row.node], row.texts);
  if (row.kind === "mark") return at(nodes[row.node], row.mark.kind);
  return row.kind === "cut" ? at(row.isEnd) : at(row.words());
}

/** The shortest common supersequence. */
function merged(a: readonly KeyedLevel[], b: readonly KeyedLevel[]): KeyedLevel[] {
  // The number of levels that the rest of `a` from i and the rest of `b` from j can share.
  const common = Array.from({ length: a.length + 1 }, () => new Uint16Array(b.length + 1));
  const shared = (i: number, j: number) => common[i]![j]!;
  for (let i = a.length - 1; i >= 0; i--)
    for (let j = b.length - 1; j >= 0; j--)
      common[i]![j] =
        a[i]!.key === b[j]!.key ? 1 + shared(i + 1, j + 1) : Math.max(shared(i + 1, j), shared(i, j + 1));
  const levels: KeyedLevel[] = [];
  let i = 0;
  let j = 0;
  while (i < a.length && j < b.length) {
    const left = a[i]!;
    const right = b[j]!;
    if (left.key === right.key) {
      levels.push({ ...left, rows: new Map([...left.rows, ...right.rows]) });
      i++;
      j++;
    } else {
      // If both orders share as much, time decides, so that a further run can have both rows.
      const gain = shared(i + 1, j) - shared(i, j + 1);
      const lead = gain === 0 ? right.micros - left.micros : gain;
      levels.push(lead >= 0 ? left : right);
      if (lead >= 0) i++;
      else j++;
    }
  }
  return [...levels, ...a.slice(i), ...b.slice(j)];
}
