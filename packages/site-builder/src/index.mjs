// @ts-check
/** The functions of the compiled site that the command for authors needs. */
export { isExport } from "./export/drafts.mjs";
export { exportCourse, exportCourses } from "./export/export-site.mjs";
export { serveCourse } from "./serve/serve-course.mjs";
export { serveFront } from "./serve/serve-front.mjs";
export { basePathOf, serve } from "./serve/serve.mjs";
export { onChanges } from "./serve/watch.mjs";
