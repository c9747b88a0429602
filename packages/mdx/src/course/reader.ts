/** A course as the entry point `load` returns it. */
import type { Bundle } from "../components/bundle.ts";
import type { CourseLesson } from "../model/contents.ts";
import type { Course, LessonIR, LessonProblem } from "../model/ir.ts";
import type { Lab } from "../labs/types.ts";
import type { Loaded } from "../diagnostics/problem.ts";
import type { References } from "../references/references.ts";
import type { Theme } from "../theme/read-theme.ts";

/** The files of a course. A reader reads each file once, when it is first needed; a new reader sees later changes. */
export type CourseReader = {
  /** The path of its folder on this machine. */
  readonly folder: string;
  /** `course.json`. */
  course(): Promise<Loaded<Course>>;
  /** The lesson of an entry in `course.json`, with its exercises. */
  lesson(entry: CourseLesson): Promise<Loaded<LessonIR>>;
  /** The slugs of the lessons with `draft: true`. */
  drafts(): Promise<readonly string[]>;
  /** The lab in a folder that `course.json` lists. */
  lab(path: string): Promise<Loaded<Lab>>;
  /** The bibliography, the glossary, the further reading and the recorded claims. A course may lack any of them. */
  references(): Promise<Loaded<References>>;
  /** `theme.json` with its files, and the pictures of the parts. A course may lack both. */
  theme(): Promise<Loaded<Theme>>;
  /** The components of the lessons that have been read and import any, by slug. */
  readonly bundles: ReadonlyMap<string, Bundle>;
  /** The name of a file in messages, such as `content/course.json`. */
  nameOf(path: string): string;
  /** The path on this machine of a file that has this name in messages. */
  pathOf(name: string): string;
  /** The text of another file, given from the folder of the course; null if there is no such file. */
  text(path: string): Promise<string | null>;
  /** The content of such a file, for example of a picture. */
  bytes(path: string): Promise<Uint8Array | null>;
};

/** The whole course, as the pages of the site need it. */
export type WholeCourse = {
  readonly course: Course;
  /** The text of the home page, then the lessons in their order. */
  readonly texts: readonly LessonIR[];
  readonly labs: readonly Lab[];
  readonly references: References;
  readonly theme: Theme;
  readonly bundles: CourseReader["bundles"];
  /** The errors of the lessons and labs that a preview leaves out, by the addresses of their pages. */
  readonly broken: ReadonlyMap<string, readonly LessonProblem[]>;
};
