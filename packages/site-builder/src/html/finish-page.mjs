// @ts-check
import { underBasePath } from "./base-path.ts";
import { withControlsNotRestored } from "./disabled-controls.mjs";
import { changePage } from "./page-data.ts";
import { withScriptsAfterPaint } from "./paint-first.mjs";
import { pagePolicy, withPolicy } from "./policy.ts";

/** The changes that make a page appear sooner and respond while it loads, in their order. */

/**
 * Turns a page that the compiled site has rendered into the page that is served. Returns it with its policy.
 * @param {string} rendered
 * @param {string} basePath
 */
export function finishPage(rendered, basePath) {
  const moved = changePage(rendered, (text) => underBasePath(text, basePath));
  const page = speedUps.reduce((html, change) => change(html), withControlsNotRestored(moved));
  const policy = pagePolicy(page);
  return { html: withPolicy(page, policy), policy };
}
