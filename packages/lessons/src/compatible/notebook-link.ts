/** The released names of `lightcone/lessons/notebook-link`. This list is frozen: only its paths may change. */
export { lessonOf, withDependencies } from "../notebook/dataflow.ts";
export { freeId, isNotebook, notebookMistake } from "../notebook/is-notebook.ts";
export { limits } from "../notebook/limits.ts";
export { decodeLink, encodeLink, isLink } from "../notebook/link.ts";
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
