/** How other sites refer to an embed. This entry point has no components, so that files other than pages can use it. */
export { embedPath } from "./addresses.ts";
export { estimatedHeight } from "./estimated-height.ts";
export { defaultSize, embedSnippet } from "./snippet.ts";
