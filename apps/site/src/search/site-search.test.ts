import { expect, test } from "vitest";
import { createNameSearch } from "./name-search.ts";
import { guideRanking } from "./ranking.ts";
import { createSearch, type Found } from "./search-entries.ts";
import { courseFirst, guidesFirst, maxShown } from "./site-search.ts";

const names = createNameSearch(
  {
    entryPoints: [
      {
        slug: "simulation",
        title: "lightcone/simulation",
        files: [""],
        names: [
          ["Links", 0, "A type."],
          ["links", 0, "Makes links."],
          ["SystemModel.links", 0],
          ["synchronous.deltaMs", 0],
        ],
      },
    ],
  },
  "/course",
);
const urls = (found: readonly Found[]) => found.map(({ entry }) => entry.url.replace("/course/docs/", ""));

test("a name is found before its other spellings and before options with that name", () => {
  expect(urls(names("links()"))).toEqual([
    "simulation/#links",
    "simulation/#Links",
    "simulation/#SystemModel.links",
  ]);
});

test("an option is found by its name or its beginning", () => {
  for (const question of ["deltaMs", "delta"])
    expect(urls(names(question))).toEqual(["simulation/#synchronous.deltaMs"]);
  for (const question of ["", "de", "?"]) expect(names(question)).toEqual([]);
});

const entry = (kind, url, text, title = "Title") => ({ kind, url, title, within: "", texts: [text] });
const many = (kind, text) => Array.from({ length: 20 }, (_, index) => entry(kind, `${kind}-${index}`, text));
const guide = entry("guide", "guide#shrinking", "It takes 3 weeks.", "Shrinking runs");

function shown(order, question, course, guides = [guide]) {
  const results = {
    course: createSearch(course)(question),
    guides: createSearch(guides, guideRanking)(question),
    names: names(question),
  };
  return urls(order(results)).slice(0, maxShown);
}

test("an exact name is shown however many lessons or guides match, and before code", () => {
  const name = "simulation/#synchronous.deltaMs";
  expect(shown(courseFirst, "deltaMs", many("lesson", "deltaMs")).at(-1)).toBe(name);
  expect(shown(guidesFirst, "deltaMs", [], many("guide", "deltaMs")).at(-1)).toBe(name);
  const course = [
    entry("lesson", "lesson", "deltaMs"),
    entry("code", "cell", "deltaMs"),
    entry("page", "page", "", "deltaMs"),
  ];
  expect(shown(courseFirst, "deltaMs", course)).toEqual(["page", "lesson", name, "cell"]);
});

test.each([
  ["A run ends.", [guide.url, "lesson"]],
  ["A run shrinks.", ["lesson", guide.url]],
])("a guide comes before a lesson only if that lacks a word of the question: %s", (text, expected) => {
  for (const question of ["how to shrink a run", "shrinking runs"])
    expect(shown(courseFirst, question, [entry("lesson", "lesson", text)])).toEqual(expected);
});

test("in the manual, guides come first, and lessons are still shown", () => {
  const found = shown(guidesFirst, "shrink a run", many("lesson", "A run shrinks."), many("guide", "A run."));
  expect(found.slice(-3)).toEqual(["guide-7", "lesson-0", "lesson-1"]);
});

test("in the manual, a lesson about the question follows the best guide that has all its words", () => {
  const course = [entry("lesson", "cap", "The theorem has a short proof.", "CAP")];
  const guides = many("guide", "It proves the CAP theorem.");
  expect(shown(guidesFirst, "CAP theorem", course, guides).slice(0, 3)).toEqual([
    "guide-0",
    "cap",
    "guide-1",
  ]);
  expect(shown(guidesFirst, "CAP theorem", course, many("guide", "A theorem."))[0]).toBe("cap");
});

test("in the manual, a numbered page that the question names comes before guides", () => {
  expect(shown(guidesFirst, "week 3", [entry("page", "week", "", "Week 3: Time")])).toEqual([
    "week",
    guide.url,
  ]);
});

test("a site without guides finds its lessons", () => {
  for (const order of [courseFirst, guidesFirst])
    expect(shown(order, "run", [entry("lesson", "lesson", "A run.")], [])).toEqual(["lesson"]);
});

test("of two equal sections, the one whose guide is about the question comes first", () => {
  const guides = ["a#1", "b#1", "b#2"].map((url) => entry("guide", url, "Slides."));
  expect(shown(guidesFirst, "slides", [], guides)).toEqual(["b#1", "b#2", "a#1"]);
});
