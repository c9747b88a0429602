// The tests of both packages read and check a lesson in the same way.
/* eslint-disable lightcone/boundaries -- test code has no entry point */
export { checkLesson } from "../../../packages/authoring/test/check-lesson.ts";
export { loadLesson } from "../../../packages/authoring/test/load-lesson.ts";
