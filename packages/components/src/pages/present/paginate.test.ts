import { expect, test } from "vitest";
import { paginate } from "./paginate.ts";

function pagesOf(heights: readonly number[], overhead = 0): number[][] {
  let end = 0;
  const pieces = heights.map((height) => ({ top: end, bottom: (end += height), overhead }));
  return paginate(pieces, 100).map((page) => page.map(({ top, bottom }) => bottom - top));
}

test("the last row is not left alone on its page", () => {
  expect(pagesOf([20, 20, 20, 20, 20, 20]).map((page) => page.length)).toEqual([3, 3]);
});

test("a repeated table head takes room on every page", () => {
  expect(pagesOf([50, 50])).toEqual([[50, 50]]);
  expect(pagesOf([50, 50], 1)).toEqual([[50], [50]]);
});

test("a piece that is too tall gets its own page, and no page is empty", () => {
  expect(pagesOf([300, 10, 300])).toEqual([[300], [10], [300]]);
});

test("the rest of a divided picture does not share its page with the next one", () => {
  const rest = { top: 0, bottom: 10, overhead: 0, endsPage: true };
  const next = { top: 10, bottom: 20, overhead: 0 };
  expect(paginate([rest, next], 100)).toEqual([[rest], [next]]);
});
