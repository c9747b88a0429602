// @ts-check
/** The functions of the compiled site that the command for authors needs. */
export { isExport } from "./drafts.mjs";
export { exportCourse, exportCourses } from "./export-site.mjs";
export { serveCourse } from "./render.mjs";
export { serveFront } from "./serve-front.mjs";
export { basePathOf, serve } from "./serve.mjs";
export { onChanges } from "./watch.mjs";
