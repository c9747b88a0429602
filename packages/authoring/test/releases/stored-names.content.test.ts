// @module-tag deep
/** Printed exams, chosen paths and receipts name parts of our course. */
import { latestRelease, readReleasedFile } from "@lightcone/config/releases";
import { findSuccessors, type Course } from "@lightcone/mdx";
import { expect, test } from "vitest";
import { course as folder } from "../../src/course/folders.ts";
import { openCourseAt } from "../../src/course/load.ts";
import { findEntry } from "../../src/exam/catalog.ts";
import { valueOf } from "./history.ts";

const reader = openCourseAt(folder);
const today = valueOf(await reader.course());
const released = JSON.parse(readReleasedFile(latestRelease.commit, "content/course.json")) as Course;

test("an exam finds a moved question under its released name, with the same seed", async () => {
  const name = "cap/who-gets-an-answer";
  expect(await findEntry(name, reader, folder)).toMatchObject({
    name: "quorums/who-gets-an-answer",
    seedName: name,
  });
});

test("our own course keeps its numbered parts, and the titles under which browsers store a path", () => {
  const numbered = ({ parts }: Course) => parts.filter(({ id }) => id === undefined);
  const titlesOf = (entries: readonly { title: string }[]) => entries.map(({ title }) => title);
  expect(titlesOf(numbered(today)).slice(0, numbered(released).length)).toEqual(titlesOf(numbered(released)));
  expect(today.parts.map(({ id }) => id)).toEqual(expect.arrayContaining(released.parts.map(({ id }) => id)));
  expect(titlesOf(today.paths)).toEqual(expect.arrayContaining(titlesOf(released.paths)));
});

test("the assignments of our own course keep their tasks and points", () => {
  const presentNames = (name: string) => {
    const [slug, id] = name.split("/");
    return findSuccessors(today, slug!).map((lesson) => `${lesson.slug}/${id}`);
  };
  expect(released.assignments!.length).toBeGreaterThan(0);
  for (const { id, exercises = {}, drills = {}, labs = {} } of released.assignments!) {
    const present = today.assignments!.find((assignment) => assignment.id === id)!;
    const worth = { ...present.exercises, ...present.drills };
    expect(present.labs).toEqual(labs);
    expect(Object.keys(worth)).toHaveLength(Object.keys({ ...exercises, ...drills }).length);
    for (const [name, points] of Object.entries({ ...exercises, ...drills }))
      expect(
        presentNames(name).flatMap((each) => worth[each] ?? []),
        name,
      ).toEqual([points]);
  }
});
