import { expect, test } from "vitest";
import { findHandler, jumpAmong } from "./jump.ts";

const cells = [
  { id: "first", source: "const p = { onMessage: { Ack() {} } };" },
  { id: "second", source: "const q = {\n  onMessage: { Ack() {} },\n};" },
  { id: "third", source: "show(simulate(q));" },
  { id: "fourth", source: "const r = { onMessage: { Ack() {}, Nack() {} } };" },
];

test("finds the handler in a cell that the run uses, never in another one", () => {
  const shown: (string | number)[] = [];
  const jump = jumpAmong(
    () => cells,
    "third",
    (cell, line) => shown.push(cell, line),
  );
  jump(["onMessage", "Ack"])!();
  expect(shown).toEqual(["second", 2]);
  expect(jump(["onMessage", "Nack"])).toBeNull();
  expect(
    jumpAmong(
      () => cells,
      "gone",
      () => {},
    )(["onMessage", "Ack"]),
  ).toBeNull();
});

test("reads the cells' current code at each call", () => {
  let now = cells.slice(2, 3);
  const jump = jumpAmong(
    () => now,
    "third",
    () => {},
  );
  expect(jump(["onMessage", "Ack"])).toBeNull();
  now = cells.slice(0, 3);
  expect(jump(["onMessage", "Ack"])).not.toBeNull();
});

test.each([
  [["onMessage", "Ack"], "functions", 2],
  [["onTimer", "retry"], "protocol", 1],
  [["onRequest"], "functions", 1],
])("follows names to the code of %j, in any order of the cells", (handler, cell, line) => {
  const spread = [
    cells[0]!,
    { id: "run", source: "simulate({ ...mine });" },
    {
      id: "protocol",
      source:
        "const onTimer = { retry() {} };\nconst mine = { onMessage: { Ack: drafting(onAck) }, onTimer, onRequest };",
    },
    { id: "functions", source: "const onRequest = () => [];\nfunction onAck() {}" },
  ];
  expect(findHandler(spread, "run", handler)).toMatchObject({ cell, line });
});
