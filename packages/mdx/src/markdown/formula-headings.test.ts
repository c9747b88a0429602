import { expect, test } from "vitest";
import { parseLesson } from "../lesson/parse-lesson.ts";

test.each([
  [String.raw`# The bound $\Delta < 2$`, "The bound Δ<2"],
  [String.raw`# $\mathcal{V}_i$ and $\frac{n}{2}$ in $O(n^2)$`, "V_i and n/2 in O(n²)"],
  ["---\ntitle: The bound $\\Delta$ for $5 or $6\n---\n", "The bound Δ for $5 or $6"],
])("the title of %j has no TeX", (text, title) => {
  expect(parseLesson(text, { file: "a.md", slug: "a" }).lesson.title).toBe(title);
});
