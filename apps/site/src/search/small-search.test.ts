/** The rules of the ranking, on a few entries. `search-entries.test.ts` searches the real course. */
import { expect, test } from "vitest";
import { createSearch } from "./search-entries.ts";

const entry = (kind, url, title, text) => ({ kind, url, title, within: "", texts: [text] });
const search = createSearch([
  entry("code", "/lessons/a/#cell-names", "Names", 'const names = text.split(",");'),
  entry("lesson", "/lessons/b/", "Failover", "Two primaries are a split brain."),
  entry("term", "/glossary/split-brain/", "Split brain", "Two nodes both act as the leader."),
]);

test.each([
  ["split brain", ["/glossary/split-brain/", "/lessons/b/"]],
  ["names", ["/lessons/a/#cell-names"]],
  ["failovr ", ["/lessons/b/"]],
  ["prima", ["/lessons/b/"]],
  ["quorum", []],
])("%j finds %j", (question, urls) => {
  expect(search(question).map(({ entry }) => entry.url)).toEqual(urls);
});
