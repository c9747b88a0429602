import { expect, it } from "vitest";
import { draw, stream } from "../chance/random.ts";
import type { Column } from "./column.ts";
import { EnvelopeRows, EventRows, fates, none, TimerRows } from "./rows.ts";

/** Enough rows to fill the first chunk in all its sizes, and two more chunks. */
const count = 5_000;
const rows = Array.from({ length: count }, (_, row) => row);

/** A different whole number below `bound` for each column and row. */
const valueOf = (column: string, row: number, bound: number): number =>
  Math.floor(draw(stream(1, column), row) * bound);
const node = (column: string, row: number) => valueOf(column, row, 2 ** 16);
const integer = (column: string, row: number) => valueOf(column, row, 2 ** 31);
const time = (column: string, row: number) => valueOf(column, row, 2 ** 52);

/** Compares both ways to read each column with a list of plain records. */
function expectColumns(table: object, records: readonly Record<string, number>[]): void {
  for (const name of Object.keys(records[0]!)) {
    const column = (table as Record<string, Column>)[name]!;
    const expected = records.map((record) => record[name]);
    expect(
      rows.map((row) => column.at(row)),
      name,
    ).toEqual(expected);
    expect([...column.values], name).toEqual(expected);
  }
}

it("the rows of events keep their numbers, and the same states that they were given", () => {
  const table = new EventRows();
  const states = rows.map((row) => ({ row }));
  const records = rows.map((row) => ({
    kind: row % 7,
    node: node("node", row),
    at: time("at", row),
    record: row % 3 === 0 ? none : integer("record", row),
  }));
  records.forEach((event, row) => table.add(event.kind, event.node, event.at, event.record, states[row]));
  expectColumns(table, records);
  expect(table.state.map((state, row) => state === states[row])).toEqual(rows.map(() => true));
});

it("an envelope gets its fate long after it was added, and its neighbors keep theirs", () => {
  const table = new EnvelopeRows();
  const fateOf = (row: number) => fates[row % fates.length]!;
  const records = rows.map((row) => ({
    from: node("from", row),
    to: node("to", row),
    index: integer("index", row),
    copy: valueOf("copy", row, 2),
    sentBy: integer("sentBy", row),
    sentAt: time("sentAt", row),
    arrivesAt: fateOf(row) === "lost" ? Infinity : time("arrivesAt", row),
    deliveredBy: fateOf(row) === "delivered" ? integer("deliveredBy", row) : none,
    fate: fates.indexOf(fateOf(row)),
  }));
  const numbers = records.map(({ from, to, index, copy, sentBy, sentAt, arrivesAt }, row) =>
    table.add(from, to, index, copy, sentBy, sentAt, arrivesAt, row),
  );
  for (const row of rows) {
    const fate = fateOf(row);
    if (fate === "delivered") table.markDelivered(row, records[row]!.deliveredBy);
    else if (fate !== "pending" && fate !== "lost") table.settle(row, fate);
  }
  expect(numbers).toEqual(rows);
  expect(table.message).toEqual(rows);
  expectColumns(table, records);
});

it("only the timers that fired have an event", () => {
  const table = new TimerRows();
  const records = rows.map((row) => ({
    node: node("node", row),
    index: integer("index", row),
    setBy: integer("setBy", row),
    setAt: time("setAt", row),
    dueAt: time("dueAt", row),
    firedBy: row % 2 === 0 ? integer("firedBy", row) : none,
  }));
  records.forEach((timer, row) =>
    table.add(timer.node, String(row), timer.index, timer.setBy, timer.setAt, timer.dueAt),
  );
  for (const row of rows) if (row % 2 === 0) table.markFired(row, records[row]!.firedBy);
  expect(table.name).toEqual(rows.map(String));
  expectColumns(table, records);
});

it("a table has nothing outside its rows, and shows rows that were added after it was read", () => {
  const table = new EventRows();
  expect([table.at.at(0), table.state, table.at.values.length]).toEqual([undefined, [], 0]);
  table.add(1, 2, 3, none, "state");
  expect([none, 0, 0.5, 1, NaN].map((row) => table.at.at(row))).toEqual([
    undefined,
    3,
    undefined,
    undefined,
    undefined,
  ]);
  expect([table.state, [...table.at.values]]).toEqual([["state"], [3]]);
});
