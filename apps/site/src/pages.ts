import { siteMessages, translator, type Translation } from "@lightcone/base";
import type { ReadCourse } from "./content.ts";

/** The pages that are neither lessons nor definitions. Browsers, other sites and the search show these texts. */
export const pageMessages = {
  "/map/": ["map", "aboutMap"],
  "/labs/": ["labs", "aboutLabs"],
  "/review/": ["review", "aboutReview"],
  "/review/key-points/": ["keyPoints", "aboutKeyPoints"],
  "/syllabus/": ["syllabus", "aboutSyllabus"],
  "/assignments/": ["assignments", "aboutAssignments"],
  "/textbooks/": ["textbooks", "aboutTextbooks"],
  "/notebook/": ["notebook", "aboutNotebook"],
  "/check/": ["check", "aboutCheck"],
  "/glossary/": ["glossary", "aboutGlossary"],
  "/claims/": ["claims", "aboutClaims"],
  "/does-not-reproduce/": ["notReproduced", "aboutNotReproduced"],
  "/licenses/": ["licenses", "aboutLicenses"],
} as const;

export function aboutPage(path: OtherPage, translation?: Translation) {
  const t = translator(siteMessages, translation);
  const [title, description] = pageMessages[path];
  return { title: t(title), description: t(description) };
}

export const lessonPath = (slug: string) => `/lessons/${slug}/` as const;
export const labPath = (name: string) => `/labs/${name}/` as const;
export const assignmentPath = (id: string) => `/assignments/${id}/` as const;
export const weekPath = (number: number) => `/syllabus/#week-${number}` as const;
export const problemAnchor = (week: number, number: number) => `problem-${week}-${number}`;
export const termPath = (id: string) => `/glossary/${id}/` as const;

export type OtherPage = keyof typeof pageMessages;
type Listed = Pick<ReadCourse, "labs" | "assignments" | "syllabus" | "textbooks"> & {
  readonly data: Pick<ReadCourse["data"], "definitions" | "claims">;
};

/** The other pages that a course has: those about labs, terms, claims, assignments, weeks and textbooks exist only if it has any. */
export function otherPagesOf({
  data,
  labs,
  assignments = [],
  syllabus,
  textbooks,
}: Listed): readonly OtherPage[] {
  const exists: Partial<Record<OtherPage, boolean>> = {
    "/labs/": labs.length > 0,
    "/glossary/": data.definitions.size > 0,
    "/claims/": data.claims.size > 0,
    "/does-not-reproduce/": data.claims.size > 0,
    "/syllabus/": syllabus !== undefined,
    "/assignments/": assignments.length > 0,
    "/textbooks/": textbooks !== undefined,
  };
  return (Object.keys(pageMessages) as OtherPage[]).filter((page) => exists[page] ?? true);
}

/** The addresses of all pages: the lessons in the order of the course, then the rest. */
export const pagesOf = (course: Pick<ReadCourse, "parts"> & Listed): readonly `/${string}`[] => [
  "/",
  ...course.parts.flatMap(({ lessons }) => lessons.map(({ slug }) => lessonPath(slug))),
  ...course.labs.map(({ name }) => labPath(name)),
  ...(course.assignments ?? []).map(({ id }) => assignmentPath(id)),
  ...otherPagesOf(course),
  ...[...course.data.definitions.keys()].map(termPath),
];
