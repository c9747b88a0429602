import type { LessonProblem } from "../model/ir.ts";

/** The package declares this type, so its module must not need the types of esbuild. */
export type Place = Pick<LessonProblem, "file" | "line" | "column">;
