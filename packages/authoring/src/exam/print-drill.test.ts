import { expect, test } from "vitest";
import { paragraphsHtml } from "./print-drill.ts";

test("a drill's text has formulas and code on paper, and prices and tags stay text", () => {
  expect(paragraphsHtml("Is $2f+1$ enough for `vote`?")).toMatch(/class="katex".*<code[^>]*>vote<\/code>/s);
  expect(paragraphsHtml("$5 or $6 <b>")).toBe("<p>$5 or $6 &lt;b&gt;</p>");
});
