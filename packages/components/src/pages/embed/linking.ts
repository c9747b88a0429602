/** How other sites refer to an embed. This entry point has no components, so that files other than pages can use it. */
export { embedPath } from "../../lesson/cell/embedding/addresses.ts";
export { estimatedHeight } from "../../lesson/cell/embedding/estimated-height.ts";
export { defaultSize, embedSnippet } from "../../lesson/cell/embedding/snippet.ts";
