// The tests of both packages run the built command in the same way.
/* eslint-disable lightcone/boundaries -- test code has no entry point */
export { built } from "../../../packages/authoring/test/built.ts";
export { courseIn } from "../../../packages/authoring/test/course-in.ts";
