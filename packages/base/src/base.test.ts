import { expect, test } from "vitest";
import {
  counted,
  didYouMean,
  editDistance,
  escapeHtml,
  isObject,
  isRecord,
  listed,
  nearest,
  plainCount,
  plural,
} from "./index.ts";

test("only a count of one takes the singular, and thousands get commas", () => {
  expect([0, 1, 999, 1_234_567].map((count) => counted(count, "state"))).toEqual([
    "0 states",
    "1 state",
    "999 states",
    "1,234,567 states",
  ]);
  expect(counted(2, "entry", "entries")).toBe("2 entries");
  expect(plainCount(1_111, "state")).toBe("1111 states");
  expect(plural(1, "is", "are")).toBe("is");
});

test("a list has its conjunction before the last item", () => {
  expect([[], ["A"], ["A", "B"], [1, 2, 3]].map((items) => listed(items))).toEqual([
    "",
    "A",
    "A and B",
    "1, 2 and 3",
  ]);
  expect(listed(["A", "B", "C"], "or")).toBe("A, B or C");
});

test("an array is an object but not a record, and null is neither", () => {
  const values = [{}, [], null, "text", () => {}];
  expect(values.filter(isObject)).toEqual([{}, []]);
  expect(values.filter(isRecord)).toEqual([{}]);
});

test("escaped text can end neither an element nor an attribute", () => {
  expect(escapeHtml(`</a> "x" 'y' &lt;`)).toBe("&lt;/a&gt; &quot;x&quot; &#39;y&#39; &amp;lt;");
});

test("an exchange of neighbors is two edits, or one on request", () => {
  expect(editDistance("kitten", "sitting")).toBe(3);
  expect(editDistance("", "seed")).toBe(4);
  expect(editDistance("titel", "title")).toBe(2);
  expect(editDistance("titel", "title", { exchanges: true })).toBe(1);
});

test("the first of the closest candidates is suggested, and a distant one is not", () => {
  expect(nearest("sead", ["speed", "seed", "send"])).toBe("seed");
  expect(didYouMean("sead", ["seed"])).toBe('did you mean "seed"?');
  expect(didYouMean("budget", ["seed"])).toBeNull();
});
