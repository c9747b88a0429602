// @ts-check
import { underBasePath } from "./base-path.mjs";
import { changePage } from "./page-data.mjs";
import { withScriptsAfterPaint } from "./paint-first.mjs";
import { pagePolicy, withPolicy } from "./policy.mjs";

/**
 * Turns a page that the compiled site has rendered into the page that is served. Returns it with its policy.
 * @param {string} rendered
 * @param {string} basePath
 */
export function finishPage(rendered, basePath) {
  const moved = basePath === "" ? rendered : changePage(rendered, (text) => underBasePath(text, basePath));
  const page = withScriptsAfterPaint(moved);
  const policy = pagePolicy(page);
  return { html: withPolicy(page, policy), policy };
}
