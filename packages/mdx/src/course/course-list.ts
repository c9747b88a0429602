/** Reads `courses.json`, which joins several courses into one site. */
import { z } from "zod";
import { openFolder, type CourseFolder } from "../files/course-folder.ts";
import { emptyCourse, readCourse } from "./course.ts";
import { decodeText } from "../files/decode-text.ts";
import type { Course, LessonProblem } from "../model/ir.ts";
import { readJson, schemaAddress } from "../diagnostics/json.ts";
import { type Loaded, withProblems } from "../diagnostics/problem.ts";

export type CourseList = {
  readonly title: string;
  readonly description?: string | undefined;
  /** `name` is the folder of the course, and its address in the site. */
  readonly courses: readonly { readonly name: string; readonly course: Course }[];
};

const text = (hint: string) => z.string({ error: hint }).min(1, { error: hint });
const aName =
  "Write the name of a folder beside courses.json, in lower-case letters, digits and hyphens: it is also the address of the course.";
const aList = 'Write `"courses"`, a list with the folder of at least one course.';
/** @internal The package has no types of zod. */
export const courseListSchema = z.strictObject(
  {
    $schema: schemaAddress,
    title: text('Write `"title"`, the name of the site.'),
    description: text('Write `"description"`, one sentence about the site.').optional(),
    courses: z
      .array(z.string({ error: aName }).regex(/^[a-z0-9]+(?:-[a-z0-9]+)*$/, { error: aName }), {
        error: aList,
      })
      .min(1, { error: aList }),
  },
  { error: "Write one object with title and courses." },
);

/** Reads the list in a folder, and the table of contents of each course. `shownAs` is the folder in messages. */
export async function loadCourseList(path: string, shownAs?: string): Promise<Loaded<CourseList>> {
  const folder = openFolder(path, shownAs);
  const file = folder.nameOf("courses.json");
  if (await folder.hasFile("course.json")) {
    const message = "this folder has both courses.json and course.json";
    const hint =
      "Move course.json and the other files of its course into a folder, and list that folder here.";
    return { ok: false, problems: [{ file, line: 1, column: 1, message, hint }] };
  }
  const json = await textOf(folder, "courses.json");
  const list = json.ok ? readJson(json.value, courseListSchema, { file, name: "the list of courses" }) : json;
  if (!list.ok) return list;

  const problems: LessonProblem[] = [];
  const courses: Listed[] = [];
  for (const [i, name] of list.value.courses.entries()) {
    const report = (words: Words) => problems.push({ file, ...list.locate(["courses", i]), ...words });
    const table = `${name}/course.json`;
    if (list.value.courses.indexOf(name) < i)
      report({ message: `"${name}" is listed twice`, hint: "Remove it here." });
    else if (!(await folder.hasFile(table)))
      report({
        message: `there is no file ${table}`,
        hint: "Correct the name of the folder, or remove it here.",
      });
    else {
      const contents = await textOf(folder, table);
      const read = contents.ok ? readCourse(contents.value, folder.nameOf(table)) : contents;
      if (read.ok) {
        const listed = { name, course: read.course };
        const clash = clashOf(
          listed,
          courses.filter(({ course }) => course !== emptyCourse),
        );
        if (clash !== null) report(clash);
        courses.push(listed);
      } else {
        problems.push(...read.problems);
        courses.push({ name, course: emptyCourse });
      }
    }
  }
  return withProblems({ ...list.value, courses }, problems);
}

type Listed = CourseList["courses"][number];
type Words = Pick<LessonProblem, "message" | "hint">;

const textOf = async (folder: CourseFolder, path: string) =>
  decodeText((await folder.read(path)) ?? new Uint8Array(), folder.nameOf(path));

/** Saved work belongs to the id of a course, and a receipt to its title. */
function clashOf({ name, course: { id, title } }: Listed, earlier: readonly Listed[]): Words | null {
  const sameId = earlier.find(({ course }) => course.id === id);
  if (sameId !== undefined)
    return {
      message: `"${sameId.name}" and "${name}" both have ${id === undefined ? "no id" : `the id "${id}"`}, so their readers' saved work would mix`,
      hint: 'Write a new `"id"` into the course.json of the course that has no readers yet.',
    };
  const sameTitle = earlier.find(({ course }) => course.title === title);
  if (sameTitle === undefined) return null;
  return {
    message: `"${sameTitle.name}" and "${name}" both have the title ${JSON.stringify(title)}`,
    hint: "Change one of the titles: the front page and receipts name a course by its title.",
  };
}
