/** How other sites refer to an embed. This entry point has no components, so that files other than pages can use it. */
export { embedPath } from "../../lesson/cell/embedding/addresses.ts";
export { defaultSize, embedSnippet } from "../../lesson/cell/embedding/snippet.ts";
