import { expect, test } from "vitest";
import { createDocsSearch, withDocs } from "./docs-search.ts";
import { createSearch, type Found } from "./search-entries.ts";

const search = createDocsSearch(
  {
    entryPoints: [
      {
        slug: "simulation",
        title: "lightcone/simulation",
        says: "The simulator.",
        files: [""],
        names: [
          ["Links", 0, "A type."],
          ["links", 0, "Makes links."],
          ["SystemModel.links", 0],
          ["synchronous.deltaMs", 0],
        ],
      },
    ],
    guides: [
      {
        slug: "checking",
        title: "Checking protocols",
        says: "Tools.",
        headings: [["shrinking", "Shrinking runs"]],
      },
    ],
  },
  "/course",
);
const urls = (found: readonly Found[]) => found.map(({ entry }) => entry.url.replace("/course/docs/", ""));

test("a name is found before its other spellings and before options with that name", () => {
  expect(urls(search("links()").exact)).toEqual([
    "simulation/#links",
    "simulation/#Links",
    "simulation/#SystemModel.links",
  ]);
});

test("an option is found by its name or its beginning, and a section of a guide by its words", () => {
  expect(urls(search("deltaMs").exact)).toEqual(["simulation/#synchronous.deltaMs"]);
  expect(urls(search("delta").others)).toEqual(["simulation/#synchronous.deltaMs"]);
  expect(urls(search("how to shrink a run").guides)).toEqual(["checking/#shrinking"]);
  for (const question of ["", "de", "?"])
    expect(search(question)).toEqual({ exact: [], guides: [], others: [] });
});

test("lessons stay first, but an exact name is shown however many lessons match", () => {
  const found = (kind: "lesson" | "code", url: string): Found => ({
    entry: { kind, url, title: "", within: "", texts: [] },
    match: null,
  });
  const name = "simulation/#synchronous.deltaMs";
  const lessons = ["a", "b", "c"].map((url) => found("lesson", url));
  const page = { ...found("page", "review"), isNamed: true };
  expect(urls(withDocs([page, ...lessons], search("deltaMs"), 3))).toEqual(["review", "a", name, "b", "c"]);
  expect(urls(withDocs(lessons, search("deltaMs"), 3))).toEqual(["a", "b", name, "c"]);
  expect(urls(withDocs([lessons[0]!, found("code", "cell")], search("deltaMs"), 3))).toEqual([
    "a",
    name,
    "cell",
  ]);
});

test.each([
  ["A run ends.", ["checking/#shrinking", "lesson"]],
  ["A run shrinks.", ["lesson", "checking/#shrinking"]],
])("a guide comes before a lesson only if that lacks a word of the question: %s", (text, expected) => {
  const inCourse = createSearch([
    { kind: "lesson", url: "lesson", title: "Bugs", within: "", texts: [text] },
  ]);
  const question = "how to shrink a run";
  expect(urls(withDocs(inCourse(question), search(question), 10))).toEqual(expected);
});

test("the exact heading of a guide comes before a lesson that has only one of its words", () => {
  const inCourse = createSearch([
    { kind: "lesson", url: "lesson", title: "Bugs", within: "", texts: ["A run ends."] },
  ]);
  const found = withDocs(inCourse("shrinking runs"), search("shrinking runs"), 8);
  expect(found.map(({ entry }) => entry.title)).toEqual(["Shrinking runs", "Bugs"]);
});
