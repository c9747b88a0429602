/** The rules of the ranking, on a few entries. `search-entries.content.test.ts` searches the real course. */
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

test.each([
  ["homework 1", "/assignments/1/"],
  ["Homework 10", "/assignments/10/"],
  ["runs and models", "/assignments/1/"],
  ["week 1", "/syllabus/#week-1"],
  ["syllabus", "/syllabus/"],
  ["clocks", "/lessons/a/#why"],
])("a page comes before lessons only if the question names it: %j finds %s first", (question, url) => {
  const inClass = createSearch([
    entry("lesson", "/lessons/a/#why", "Why 2f + 1", "The syllabus has 10 runs of clocks in a week."),
    entry("page", "/assignments/10/", "Homework 10: Clocks", ""),
    entry("page", "/assignments/1/", "Homework 1: Runs and models", ""),
    entry("page", "/syllabus/", "Syllabus", ""),
    entry("page", "/syllabus/#week-1", "Week 1: Runs and models", ""),
  ]);
  expect(inClass(question)[0].entry.url).toBe(url);
});

test("a term finds a lesson that mentions it once, however well its definition scores", () => {
  const withTerm = createSearch([
    entry("term", "/glossary/pacelc/", "PACELC", "PACELC extends CAP."),
    entry(
      "lesson",
      "/lessons/cap/#else",
      "Else",
      "Abadi calls this choice between latency and consistency PACELC.",
    ),
    ...Array.from({ length: 20 }, (_, index) =>
      entry("lesson", `/lessons/${index}/`, "Another title", "Text."),
    ),
  ]);
  expect(withTerm("pacelc").map(({ entry }) => entry.url)).toEqual([
    "/glossary/pacelc/",
    "/lessons/cap/#else",
  ]);
});

test("a stage is found by its lab and its number", () => {
  const withLabs = createSearch([
    entry("lesson", "/lessons/raft/", "Raft", "Raft has 2 stages."),
    { ...entry("page", "/labs/shop/#stage-pay", "Stage 2: Pay", ""), keywords: "Lab: Shop" },
    { ...entry("page", "/labs/raft/#stage-log", "Stage 2: Log", ""), keywords: "Lab: Raft" },
  ]);
  expect(withLabs("raft stage 2")[0].entry.url).toBe("/labs/raft/#stage-log");
});

test("a term finds the section that introduces it in other words", () => {
  const withTerm = createSearch([
    { ...entry("term", "/glossary/amnesia/", "amnesia", "Loss of state."), introduction: "/lessons/a/#disk" },
    entry("lesson", "/lessons/a/#disk", "Disks", "The node forgets."),
  ]);
  expect(withTerm("amnesia").map(({ entry }) => entry.url)).toEqual([
    "/glossary/amnesia/",
    "/lessons/a/#disk",
  ]);
});

test.each([
  ["linearizabilty", ["linearizability"]],
  ["lineariza", ["linearizability"]],
  ["qourum", ["quorum"]],
  ["rfat", ["Raft"]],
  ["Canvs", ["Canvas"]],
  ["company", []],
  ["see", ["see", "seeds"]],
  ["what do I see", ["see"]],
  ["what is a quo", ["quorum"]],
])("mistyped and unfinished words: %j finds %j", (question, titles) => {
  const words = ["linearizability", "quorum", "Raft", "Canvas", "can", "component", "see", "seeds"];
  const inWords = createSearch(words.map((word) => entry("lesson", `/${word}/`, word, "")));
  expect(inWords(question).map(({ entry }) => entry.title)).toEqual(titles);
});

test("a corrected word counts less than a word that matches as it is written", () => {
  const inWords = createSearch(["log", "embed"].map((word) => entry("lesson", `/${word}/`, word, "")));
  expect(inWords("blog embed").map(({ entry }) => entry.title)).toEqual(["embed", "log"]);
});

const urlsFor = (question, entries) => createSearch(entries)(question).map(({ entry }) => entry.url);

test("in a sentence, the word of a tool finds the word of the field, and is not taken for a typing mistake", () => {
  const entries = [
    entry("lesson", "/lessons/a/", "Keys", "A node pads the key."),
    entry("lesson", "/lessons/b/", "Copies", "A read misses a write on another server."),
  ];
  expect(urlsFor("select misses insert between pods", entries)).toEqual(["/lessons/b/"]);
  expect(urlsFor("select", entries)).toEqual([]);
});

test("a sentence finds each lesson once, and first the one that has its words in several sections", () => {
  const entries = [
    entry("lesson", "/lessons/a/#one", "One", "Stale price."),
    entry("lesson", "/lessons/b/#one", "One", "Stale price."),
    entry("lesson", "/lessons/b/#two", "Two", "Cache entries."),
  ];
  expect(urlsFor("cache shows stale price", entries)).toEqual([
    expect.stringContaining("/lessons/b/"),
    "/lessons/a/#one",
  ]);
});

test.each([
  ["You read your writes.", "/phrase/"],
  ["You read your own writes.", "/phrase/"],
  ["You read your very own writes.", "/title/"],
  ["You write your reads.", "/title/"],
])("a phrase wins over its words in a title, even with one other word in it: %s", (text, url) => {
  const entries = [
    entry("lesson", "/title/", "Reads and writes", "Writes come before reads."),
    entry("lesson", "/phrase/", "Sessions", text),
  ];
  expect(urlsFor("read your writes", entries)[0]).toBe(url);
});

test("a question for one term is not a phrase", () => {
  const entries = [
    entry("lesson", "/lessons/a/", "Votes", "Five nodes have what is a quorum."),
    entry("term", "/glossary/quorum/", "quorum", "Enough nodes."),
  ];
  expect(urlsFor("what is a quorum", entries)[0]).toBe("/glossary/quorum/");
});

test("a sentence finds first the text in which its words are near each other", () => {
  const padding = "and so on ".repeat(10);
  const entries = [
    entry("lesson", "/far/", "One", `Price stale ${padding} cache entry.`),
    entry("lesson", "/near/", "Two", `Price stale cache entry ${padding}.`),
  ];
  expect(urlsFor("cache entry has a stale price", entries)).toEqual(["/near/", "/far/"]);
});

test("the fillers of a sentence find nothing, unless it has no other words", () => {
  const entries = [
    entry("lesson", "/fillers/", "One", "Both still think so."),
    entry("lesson", "/lock/", "Two", "A lock."),
  ];
  expect(urlsFor("both still think they hold the lock", entries)).toEqual(["/lock/"]);
  expect(urlsFor("both still think again", entries)).toEqual(["/fillers/"]);
});

test("a sentence finds a lesson's explanation rather than its exercise", () => {
  const text = "A paused worker holds an expired lock.";
  const entries = [
    { ...entry("lesson", "/lessons/a/#exercise-fence", "Fence", text), isExercise: true },
    entry("lesson", "/lessons/a/#why", "Why", text),
  ];
  expect(urlsFor("lock expired while worker paused", entries)).toEqual(["/lessons/a/#why"]);
});
