import { describe, expect, test } from "vitest";
import type { Entry } from "./entry.ts";
import { addressOf, echoOf, excerptOf } from "./excerpt.ts";
import { createSearch } from "./search-entries.ts";

describe("a result", () => {
  const entry = (texts: readonly string[]): Entry => ({
    kind: "lesson",
    url: "/lessons/a/#b",
    title: "Title",
    within: "Lesson",
    texts,
  });
  const firstOf = (question: string, ...texts: readonly string[]) =>
    createSearch([entry(texts), { ...entry(["more"]), title: "Other" }])(question)[0]!;

  test("shows the text around the words, and marks only whole words", () => {
    const text = `${"Before it comes a long text. ".repeat(4)}A stale read is already old. ${"More follows. ".repeat(20)}`;
    const pieces = excerptOf(firstOf("stale reads", text));
    expect(pieces.filter(({ isMatch }) => isMatch).map((piece) => piece.text)).toEqual(["stale", "read"]);
    const shown = pieces.map((piece) => piece.text).join("");
    expect(shown).toMatch(/^… .*A stale read is already old\..* …$/);
    expect(shown.length).toBeLessThan(200);
  });

  test("leads to the matching words, without the parts that the page shows in another form", () => {
    const found = firstOf("quorum", "First.", "With \uE000n > 2f\uE000 any two-node quorum, shares a node.");
    expect(addressOf(found)).toBe("/lessons/a/#b:~:text=any%20two%2Dnode%20quorum%2C%20shares%20a%20node");
    expect(
      excerptOf(found)
        .map((piece) => piece.text)
        .join(""),
    ).toBe("With n > 2f any two-node quorum, shares a node.");
  });

  test("leads to its heading if the matching words could occur earlier in the page", () => {
    expect(addressOf(firstOf("canvas", "Canvas\uE000 · the name of the file"))).toBe("/lessons/a/#b");
    const text = "Any two quorums share at least one node.";
    const search = createSearch([{ ...entry([text.toUpperCase()]), url: "/lessons/a/" }, entry([text])]);
    expect(search("quorum").map(addressOf)).toContain("/lessons/a/#b");
  });

  test("shows the beginning of its text if only the title matches", () => {
    const found = firstOf("title", "The beginning.");
    expect(excerptOf(found)).toEqual([{ text: "The beginning.", isMatch: false }]);
    expect(addressOf(found)).toBe("/lessons/a/#b");
  });
});

test("a message repeats only the beginning of a long question", () => {
  expect(echoOf("quorum")).toBe("quorum");
  expect(echoOf("x".repeat(5000))).toBe(`${"x".repeat(60)}…`);
});
