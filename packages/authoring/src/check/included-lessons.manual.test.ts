/** The examples in "Run a course" bring the lessons that they list, and no others. */
import { textsOf } from "@lightcone/mdx";
import { expect, test } from "vitest";
import { courseIn } from "../../test/course-in.ts";
import { courseWith } from "../../test/course-with.ts";
import { locate, read } from "../../test/manual/examples.ts";
import { valueOf } from "../../test/releases/history.ts";
import { openCourseAt } from "../course/load.ts";

function exampleUnder(heading: string): object {
  const [, section = ""] = read("docs/managing-a-course.md").split(`# ${heading}\n`);
  return JSON.parse(/^```json\n(.*?)^```/ms.exec(section)![1]!);
}

const folderOf = (course: object) =>
  courseWith({
    "course.json": JSON.stringify(course),
    "lessons/first-lesson/lesson.mdx": "---\ntitle: First\nsummary: It is short.\n---\n\nText.\n",
  }).folder;

const withPart = (heading: string) =>
  folderOf({ title: "T", description: "D.", parts: [exampleUnder(heading)] });

const slugsIn = async (folder: string) =>
  textsOf(valueOf(await openCourseAt(folder).course())).map(({ slug }) => slug);

test("the example with `cap` gets only that lesson of ours", async () =>
  expect(await slugsIn(folderOf(exampleUnder("Use our lessons and labs")))).toEqual(["first-lesson", "cap"]));

test("the first course has exactly our first four lessons, and passes its check without a remark", async () => {
  const [ours] = valueOf(await openCourseAt(locate("content")).course()).parts;
  const slugs = ours!.lessons.map(({ slug }) => slug);
  const folder = withPart("Our first course");
  expect(slugs).toHaveLength(4);
  expect(await slugsIn(folder)).toEqual(slugs);
  expect(await courseIn(folder, ["check", "--quick"])).toEqual({
    status: 0,
    printed: slugs.map((slug) => expect.stringContaining(`✓ ${slug} `)),
  });
});

test("the part with an ending gets only the lesson that it lists", async () => {
  const part = exampleUnder("A part with an ending");
  const labs = [{ from: "lightcone", slug: "shop" }];
  expect(await slugsIn(folderOf({ title: "T", description: "D.", parts: [part], labs }))).toEqual([
    "fallacies",
  ]);
});
