/** The site builder for programs that run in plain Node, which cannot read its TypeScript. */
import { tsImport } from "tsx/esm/api";

export const {
  basePathOf,
  exportCourse,
  exportCourses,
  isExport,
  onChanges,
  previewCourse,
  serve,
  serveCourse,
  serveFront,
} = await tsImport("@lightcone/site-builder", import.meta.url);
