/** The released names of `lightcone/lessons/notebook`. This list is frozen: only its paths may change. */
export { decodeText, encodingOf } from "../files/decode-text.ts";
export { lessonOf, withDependencies } from "../notebook/dataflow.ts";
export { notebookOfLesson } from "../notebook/from-lesson.ts";
export { freeId, isNotebook, notebookMistake } from "../notebook/is-notebook.ts";
export { limits } from "../notebook/limits.ts";
export { decodeLink, encodeLink, isLink } from "../notebook/link.ts";
export { looseBlocks, type LooseBlocks } from "../notebook/loose.ts";
export { readBlocks, readNotebook } from "../notebook/read.ts";
export { repairText } from "../notebook/repair-text.ts";
export { textTree } from "../notebook/text-tree.ts";
export type {
  Block,
  CodeBlock,
  DecodedLink,
  InputBlock,
  NotebookDocument,
  PictureFaults,
  Read,
  SharedNotebook,
  TextBlock,
  TextNode,
} from "../notebook/types.ts";
export { writeBlock, writeNotebook } from "../notebook/write.ts";
