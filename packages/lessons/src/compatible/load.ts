/** The released names of `lightcone/lessons/load`. This list is frozen: only its paths may change. */
export { loadTasks } from "../course/load-tasks.ts";
export type { Bundle } from "../components/bundle.ts";
export { type CourseList, loadCourseList } from "../course/course-list.ts";
export { readRecording, recordingsFolder, recordingVersion } from "../course/recordings.ts";
export type { References } from "../references/references.ts";
export { decodeText, encodingOf } from "../files/decode-text.ts";
export { courseProblems, nameProblems } from "../course/course-problems.ts";
export type { Loaded } from "../diagnostics/problem.ts";
export { type Asset, assetOf } from "../files/assets.ts";
export { passiveSvg } from "../files/passive-svg.ts";
export { examSeedFile } from "../files/publishable.ts";
export { textCopier } from "../included/with-included.ts";
export {
  assignmentProblems,
  labProblems,
  type LessonTexts,
  loadWhole,
  openCourse,
  type ParseMemory,
} from "../load.ts";
export type { CourseReader, WholeCourse } from "../course/reader.ts";
export { sitePages } from "../text/addresses.ts";
export type { TextElement } from "../text/element-names.ts";
export { gap, type Passage, passagesOf } from "../text/passages.ts";
export { standardColors } from "../theme/colors.ts";
export type { PartPicture } from "../theme/part-pictures.ts";
export type { Theme, ThemeFont } from "../theme/read-theme.ts";
