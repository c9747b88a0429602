import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { textsOf } from "@lightcone/mdx";
import { expect, onTestFinished, test } from "vitest";
import { openCourseAt } from "../course/load.ts";
import { locateCompiled } from "../course/locate.ts";
import { recordingsForSite } from "../publish/site-recordings.ts";

test(
  "a build tries the published code of an included lesson on the step that the course grades",
  { tags: "deep" },
  async () => {
    const root = await mkdtemp(join(tmpdir(), "included-steps-"));
    onTestFinished(() => rm(root, { recursive: true }));
    const table = {
      title: "Calls",
      description: "Made for tests.",
      parts: [{ title: "Part", summary: "All.", lessons: [{ from: "lightcone", slug: "profile-call" }] }],
      assignments: [{ id: "week-1", title: "Week 1", exercises: { "profile-call/retry-in-time": 1 } }],
    };
    await writeFile(join(root, "course.json"), JSON.stringify(table));
    const course = openCourseAt(root, { cwd: root });
    const { value: lesson } = await course.lesson(textsOf((await course.course()).value)[0]);
    const context = { course: root, print: () => {}, locate: locateCompiled, stallSeconds: 60 };
    await expect(recordingsForSite(context, [lesson], "")).rejects.toThrow(
      "this solution of `retry-by-deadline`, and it passes the graded exercise `retry-in-time`",
    );
  },
);
