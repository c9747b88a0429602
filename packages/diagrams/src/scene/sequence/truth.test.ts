/** What must hold for the sequence diagram of any run, also of one that fails a check. */
import { deep } from "@lightcone/config/covered";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { executionsAndEvents } from "../../../test/arbitrary.ts";
import { floorOf, focusedOn, momentAt, stagingOf } from "../../scene.ts";
import { contains, overlaps, textsIn } from "../floor/marks.ts";
import { sequenceOf } from "./diagram.ts";

const cases = fc.record({
  run: executionsAndEvents,
  fails: fc.boolean(),
  width: fc.constantFrom(326, 576, 820),
});

async function forAllDiagrams(check) {
  let arrows = 0;
  const property = fc.property(cases, ({ run: { execution, event }, fails, width }) => {
    const staging = fails ? focusedOn({ event }, stagingOf(execution)) : stagingOf(execution);
    const diagram = sequenceOf(staging, width, 780);
    if (diagram === null) return;
    arrows += diagram.arrows.length;
    check(staging, diagram, width);
  });
  await fc.assert(property, { numRuns: deep(60, 1_000) });
  expect(arrows).toBeGreaterThan(50);
}

test("no text overlaps another or leaves the frame", async () => {
  await forAllDiagrams((staging, { height }, width) => {
    const floor = floorOf(
      staging,
      { width, height, isUpright: false, magnification: 1, isSequence: true },
      "cards",
    );
    const texts = textsIn(
      floor.back(momentAt(staging, { event: 0, micros: 0 }, { since: null, subject: null }, "shown")),
    );
    expect(texts.filter((box) => !contains({ x: 0, y: 0, width, height }, box))).toEqual([]);
    expect(texts.filter((box, place) => texts.slice(0, place).some((other) => overlaps(box, other)))).toEqual(
      [],
    );
  });
});

test("each actor sends and receives in the order of the run, and no arrow points up", async () => {
  await forAllDiagrams(({ execution, layout, focus }, { arrows }) => {
    const { ranks } = layout.timetable;
    // An event receives its message before it sends any.
    const ends = arrows.flatMap(({ arrow, from, to }) => {
      const { sentBy, sentAt, deliveredBy } = execution.envelopes[arrow.envelope];
      const departure = { node: arrow.from, rank: ranks[sentBy] + 0.5, y: from.y, sentAt };
      const arrival = {
        node: arrow.to,
        rank: ranks[deliveredBy],
        y: to.y,
        receivedAt: execution.events[deliveredBy]?.at,
      };
      return arrow.from === arrow.to ? [] : arrow.end === "delivered" ? [departure, arrival] : [departure];
    });
    // A story may draw a message that arrives in the instant of a departure before it.
    const areAtOnce = (a, b) => focus === null && a.sentAt !== undefined && a.sentAt === b.receivedAt;
    const isOutOfOrder = (one) =>
      ends.some(
        (other) =>
          other.node === one.node && other.rank < one.rank && other.y >= one.y && !areAtOnce(other, one),
      );
    expect(ends.filter(isOutOfOrder)).toEqual([]);
    expect(arrows.filter(({ from, to }) => to.y < from.y)).toEqual([]);
  });
});

test("every message is drawn once, counted in a fold, or counted as left out", async () => {
  await forAllDiagrams(({ execution, layout, focus }, { arrows, rows, omitted }) => {
    const { ranks } = layout.timetable;
    const sent = execution.envelopes.filter(
      ({ sentBy }) => focus === null || ranks[sentBy] <= ranks[focus.event],
    );
    const folded = rows
      .filter(({ row }) => row.kind === "fold")
      .map(({ row }) => Number.parseInt(row.words()) * (row.words().includes("call") ? 2 : 1));
    const drawn = new Set(arrows.map(({ arrow }) => arrow.envelope));
    expect(drawn.size).toBe(arrows.length);
    expect(folded.reduce((sum, count) => sum + count, drawn.size + omitted)).toBe(sent.length);
  });
});
