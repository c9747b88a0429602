// The tests of both packages run the built command in the same way.
/* eslint-disable lightcone/boundaries -- test code has no entry point */
export { built } from "../../authoring/test/built.ts";
export { courseIn } from "../../authoring/test/course-in.ts";
