import type { LessonIR } from "@lightcone/mdx";
import { expect, test } from "vitest";
import { embedAddresses, movedEmbeds } from "./pages.ts";

const lesson = (slug: string, cells: readonly string[], exercises: readonly object[] = []) =>
  ({
    slug,
    cells: cells.map((id) => ({ id, title: null })),
    exercises,
    formerAnchors: {},
  }) as unknown as LessonIR;

// The lesson "time" was split, and an exercise got another id.
const time = lesson("time", ["drift"]);
const clocks = lesson("clocks", ["drift", "vector"], [{ id: "merge", title: "Merge", formerIds: ["join"] }]);
const course = {
  parts: [{ title: "", summary: "", lessons: [time, clocks] }],
  successors: new Map([["time", [time, clocks]]]),
};

test("every cell and exercise has a page and an oEmbed file", () => {
  const paths = [
    "/embed/time/drift/",
    "/embed/clocks/drift/",
    "/embed/clocks/vector/",
    "/embed/clocks/merge/",
  ];
  const { pages, files } = embedAddresses(course);
  expect(pages).toEqual(["/embed/notebook/", ...paths]);
  expect(files).toEqual(expect.arrayContaining(paths.map((path) => `${path}oembed.json`)));
});

test("earlier addresses lead to today's, unless an embed still has them", () => {
  expect(Object.fromEntries([...movedEmbeds(course)].map(([from, { path }]) => [from, path]))).toEqual({
    "/embed/time/vector/": "/embed/clocks/vector/",
    "/embed/clocks/join/": "/embed/clocks/merge/",
    "/embed/time/merge/": "/embed/clocks/merge/",
    "/embed/time/join/": "/embed/clocks/merge/",
  });
  const { files } = embedAddresses(course);
  expect(files.filter((file) => file.startsWith("/embed/time/vector/")).sort()).toEqual([
    "/embed/time/vector/index.html",
    "/embed/time/vector/oembed.json",
  ]);
});

test("a cell that was cut keeps its page, also under an earlier slug", () => {
  const cut = { ...clocks, formerAnchors: { "cell-skew": "drift", "old-heading": "drift" } };
  const later = { parts: [{ lessons: [time, cut] }], successors: new Map([["time", [time, cut]]]) };
  expect(embedAddresses(later).pages).toEqual([...embedAddresses(course).pages, "/embed/clocks/skew/"]);
  expect(movedEmbeds(later).get("/embed/time/skew/").path).toBe("/embed/clocks/skew/");
});

test("the address of a cell that was replaced leads to the new cell, also under an earlier slug", () => {
  const rewritten = { ...clocks, formerAnchors: { "cell-skew": "cell-vector" } };
  const later = {
    parts: [{ lessons: [time, rewritten] }],
    successors: new Map([["time", [time, rewritten]]]),
  };
  const { pages, files } = embedAddresses(later);
  expect(pages).toEqual(embedAddresses(course).pages);
  for (const path of ["/embed/clocks/skew/", "/embed/time/skew/"]) {
    expect(movedEmbeds(later).get(path).path).toBe("/embed/clocks/vector/");
    expect(files).toEqual(expect.arrayContaining([`${path}index.html`, `${path}oembed.json`]));
  }
});
