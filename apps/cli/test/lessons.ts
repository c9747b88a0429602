// The tests of both packages read and check a lesson in the same way.
/* eslint-disable lightcone/boundaries -- test code has no entry point */
export { checkLesson } from "../../authoring/test/check-lesson.ts";
export { loadLesson } from "../../authoring/test/load-lesson.ts";
