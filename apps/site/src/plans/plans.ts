/** A plan is an order in which a reader can take the course: the syllabus or a path. */
import { siteMessages, translator } from "@lightcone/base";
import { createHash } from "node:crypto";
import { toLabSlug, type Lab, type LessonIR, type Week } from "@lightcone/mdx";
import type { ReadCourse } from "../content.ts";
import { assignmentPath, labPath, lessonPath, weekPath } from "../pages.ts";
import { labTitle } from "../labs/lab-title.ts";

/** The page to which a link leads. */
export type Target = {
  readonly path: `/${string}`;
  readonly title: string;
  readonly language?: string | undefined;
};

export type Step = Target & {
  /** Such as "Week 3, lesson 4 of 4". */
  readonly position: string;
  /** The page that lists its week or path. */
  readonly overview: `/${string}`;
  /** The name of a lesson or lab in saved work. Homework has none. */
  readonly slug?: string;
  /** The slugs of the labs in an assignment. */
  readonly labs?: readonly string[];
  readonly deadline?: string | undefined;
};

/** Lessons to review together: a week, or a whole path. */
export type Unit = { readonly title: string; readonly lessons: readonly string[] };

export type Plan = {
  /** Browsers store it. It is safe in scripts and selectors. */
  readonly id: string;
  readonly kind: "syllabus" | "path";
  readonly title: string;
  readonly language?: string | undefined;
  readonly overview: `/${string}`;
  readonly isDefault: boolean;
  readonly units: readonly Unit[];
  /** No page occurs twice, so each has one next step. */
  readonly steps: readonly Step[];
};

type Course = Pick<
  ReadCourse,
  "parts" | "labs" | "assignments" | "syllabus" | "paths" | "defaultPlan" | "language" | "translation"
>;
type Page = Omit<Step, "overview">;

export const syllabusId = "syllabus";

/** The id of a path depends on its title, so a reader's choice survives new paths and changed lessons. */
export function pathId(paths: readonly { readonly title: string }[], index: number): string {
  const { title } = paths[index]!;
  const namesakes = paths.slice(0, index).filter((path) => path.title === title).length;
  return `path-${createHash("sha256").update(`${namesakes} ${title}`).digest("hex").slice(0, 6)}`;
}

/** All plans of a course. The loader has checked the names in them. */
export const plansOf = (course: Course): Plan[] => [
  ...(course.syllabus ? [syllabusPlan(course, course.syllabus.weeks)] : []),
  ...course.paths.map((_, index) => pathPlan(course, index)),
];

export const stepAt = ({ steps }: Plan, path: string): Step | undefined =>
  steps.find((step) => step.path === path);

/** The steps before and after a page; null if the plan does not contain it. */
export function stepsAround({ steps }: Plan, path: string) {
  const index = steps.findIndex((step) => step.path === path);
  return index < 0 ? null : { previous: steps[index - 1], current: steps[index]!, next: steps[index + 1] };
}

export const lessonTarget = ({ slug, title, language }: LessonIR): Target => ({
  path: lessonPath(slug),
  title,
  language,
});

export const labTarget = (lab: Lab, translation: Course["translation"]): Target => ({
  path: labPath(lab.name),
  title: labTitle(lab, translation),
  language: lab.language,
});

function pathPlan(course: Course, index: number): Plan {
  const t = translator(siteMessages, course.translation);
  const { title, lessons: listed, labs } = course.paths[index]!;
  const lessons = [...new Set(listed)];
  const id = pathId(course.paths, index);
  const overview = `/map/#${id}` as const;
  const pages = [
    ...lessonPages(course, lessons, (place) => t("lessonInPath", place)),
    ...labPages(course, labs, t("labInPath")),
  ];
  return {
    id,
    kind: "path",
    title,
    language: course.language,
    overview,
    isDefault: course.defaultPlan === title,
    units: [{ title, lessons }],
    steps: pages.map((page) => ({ ...page, overview })),
  };
}

function syllabusPlan(course: Course, weeks: readonly Week[]): Plan {
  const t = translator(siteMessages, course.translation);
  const steps: Step[] = [];
  const isNew = ({ path }: Page) => !steps.some((step) => step.path === path);
  for (const [index, week] of weeks.entries()) {
    const overview = weekPath(index + 1);
    const position = t("homeworkInWeek", { week: index + 1 });
    const labs = labPages(course, week.labs, t("labInWeek", { week: index + 1 }));
    const assignments = assignmentPages(course, week, position);
    // Only the syllabus lists single exercises, and the work that continues from an earlier week.
    const needsList = week.exercises.length > 0 || ![...labs, ...assignments].every(isNew);
    const pages = [
      ...lessonPages(course, week.lessons, (place) => t("lessonInWeek", { week: index + 1, ...place })),
      ...labs,
      ...(needsList
        ? [
            {
              path: overview,
              title: t("homeworkFor", { week: index + 1 }),
              language: t.mark("homeworkFor").lang,
              position,
            },
          ]
        : []),
      ...assignments,
    ];
    steps.push(...pages.filter(isNew).map((page) => ({ ...page, overview })));
  }
  return {
    id: syllabusId,
    kind: "syllabus",
    title: t("syllabus"),
    language: t.mark("syllabus").lang,
    overview: "/syllabus/",
    isDefault: course.defaultPlan === "syllabus",
    units: weeks.map(({ title, lessons }, index) => ({
      title: t("weekTitle", { number: index + 1, title }),
      lessons,
    })),
    steps,
  };
}

function lessonPages(
  { parts }: Course,
  slugs: readonly string[],
  positionOf: (place: { number: number; total: number }) => string,
): Page[] {
  const lessons = parts.flatMap((part) => part.lessons);
  return slugs.map((slug, index) => {
    const lesson = lessons.find((each) => each.slug === slug)!;
    const position = positionOf({ number: index + 1, total: slugs.length });
    return { ...lessonTarget(lesson), slug, position };
  });
}

/** The labs in a list of `NAME` and `NAME/STAGE`. */
export const labNames = (goals: readonly string[] = []) => [
  ...new Set(goals.map((goal) => goal.split("/")[0]!)),
];

function labPages({ labs, translation }: Course, goals: Week["labs"], position: string): Page[] {
  return labNames(goals).flatMap((name) => {
    const lab = labs.find((each) => each.name === name);
    if (!lab) return []; // while another lab is broken, the preview does not check these names
    return { ...labTarget(lab, translation), slug: toLabSlug(name), position };
  });
}

function assignmentPages({ assignments = [], language }: Course, week: Week, position: string): Page[] {
  return assignments
    .filter(({ id }) => id === week.assignment)
    .map(({ id, title, deadline, labs }) => ({
      path: assignmentPath(id),
      title,
      language,
      position,
      deadline,
      labs: labNames(Object.keys(labs)).map(toLabSlug),
    }));
}
