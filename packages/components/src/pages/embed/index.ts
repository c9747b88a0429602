/** The parts of embed pages. They have an entry point of their own, so that lessons do not load them. */
export { EmbedFrame } from "./embed-frame.tsx";
export { EmbeddedCell } from "./embedded-cell.tsx";
export { embedsOf, type EmbeddedLesson } from "./embedded-lesson.ts";
export { OpenInCourse } from "./open-in-course.tsx";
