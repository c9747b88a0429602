import * as fc from "fast-check";
import { expect, test } from "vitest";
import { edgesOf, pathTo, segmentsOf } from "./course-map.ts";

test("a dependency that follows from others is not drawn", () => {
  expect(
    edgesOf([
      { slug: "a", needs: [] },
      { slug: "b", needs: ["a"] },
      { slug: "c", needs: ["a", "b"] },
      { slug: "d", needs: ["a"] },
    ]),
  ).toEqual([
    { from: 0, to: 1, lane: 1 },
    { from: 1, to: 2, lane: 0 },
    { from: 0, to: 3, lane: 1 },
  ]);
});

/** Lessons that each need some earlier ones. */
const courses = fc
  .array(fc.array(fc.nat(), { maxLength: 4 }), { minLength: 1, maxLength: 12 })
  .map((lessons) =>
    lessons.map((needs, index) => ({
      slug: `l${index}`,
      needs: index === 0 ? [] : [...new Set(needs.map((need) => `l${need % index}`))],
    })),
  );

test("the lines lead to everything that a lesson needs, and lines in the same lane never overlap", async () => {
  await fc.assert(
    fc.property(courses, (stops) => {
      const edges = edgesOf(stops);
      const below = (to: number): number[] =>
        edges.filter((edge) => edge.to === to).flatMap(({ from }) => [from, ...below(from)]);
      stops.forEach(({ needs }, to) => {
        const found = below(to).map((from) => `l${from}`);
        expect(needs.filter((needed) => !found.includes(needed))).toEqual([]);
      });
      for (const a of edges)
        for (const b of edges)
          if (a.from !== b.from && a.lane === b.lane) expect(a.to <= b.from || b.to <= a.from).toBe(true);
    }),
  );
});

test("the pieces of a line connect a lesson with those that build on it", async () => {
  await fc.assert(
    fc.property(courses, (stops) => {
      const rows = segmentsOf(stops);
      for (const { from, to, lane } of edgesOf(stops)) {
        const kinds = rows
          .slice(from, to + 1)
          .map((row) => row.find((piece) => piece.lane === lane && piece.to.includes(to))?.kind);
        expect(kinds).toEqual(["start", ...Array.from({ length: to - from - 1 }, () => "pass"), "end"]);
      }
      const touching = rows.map((row) => row.filter(({ kind }) => kind !== "pass").map(({ place }) => place));
      for (const places of touching) expect(places).toEqual(places.map((_, place) => place));
    }),
  );
});

test("the path to a lesson has everything that it needs, directly or not", () => {
  const stops = [
    { slug: "a", needs: [] },
    { slug: "b", needs: ["a"] },
    { slug: "c", needs: ["a"] },
    { slug: "d", needs: ["b"] },
  ];
  expect([...pathTo("d", stops)]).toEqual([0, 1, 3]);
  expect([...pathTo("a", stops)]).toEqual([0]);
});
