import type { Course } from "@lightcone/lessons";

export const thisRepository = "https://github.com/lightcone-course/lightcone";

/** Whether a course's sources are in this repository. Only then may pages say that its scripts and its license apply to the course. */
export const isInThisRepository = ({ repository }: Pick<Course, "repository">): boolean =>
  repository === thisRepository;
