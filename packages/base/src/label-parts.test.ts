import { expect, test } from "vitest";
import { labelParts } from "./label-parts.ts";

const marked = (label: string) =>
  labelParts(label)
    .map(({ kind, value }) => (kind === "text" ? value : `[${kind} ${value}]`))
    .join("");

test.each([
  ["Why are $2f+1$ nodes enough for `commit`?", "Why are [formula 2f+1] nodes enough for [code commit]?"],
  ["The $n$th of \\(n^2\\), or $$m$$", "The [formula n]th of [formula n^2], or [formula m]"],
  ["`$a$` costs \\$5 and $\\$x$", "[code $a$] costs $5 and [formula \\$x]"],
  ["An open \\( and \\(n\\)", "An open \\( and [formula n]"],
  ["Pay $5 for $n$ nodes", "Pay $5 for [formula n] nodes"],
  ["Pay $5 for `a$`", "Pay $5 for [code a$]"],
])("%s has formulas or code", (label, parts) => {
  expect(marked(label)).toBe(parts);
});

test.each([
  "$5 or $6",
  "$5-$6",
  "US$5, US$6",
  "5$ or 6$",
  "5$/6$",
  "$HOME/$USER",
  '{"$set":1,"$inc":2}',
  "in $ or in $",
  "$$$ and $$",
  "``quoted'' and ``again''",
  "an open \\( and `",
])("%s stays text", (label) => {
  expect(marked(label)).toBe(label);
});
