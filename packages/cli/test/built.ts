// The tests of both packages run the built command in the same way.
/* eslint-disable @nx/enforce-module-boundaries */
export { built } from "../../authoring/test/built.ts";
export { courseIn } from "../../authoring/test/course-in.ts";
