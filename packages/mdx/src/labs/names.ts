import type { Course } from "../model/ir.ts";

/** The name of the lab in a folder that `course.json` lists. */
export const labName = (path: string): string => path.split("/").at(-1)!;

export const labNames = ({ labs = [] }: Course): string[] => labs.map(labName);
