import { withFirstFilesRetried } from "../offline/first-files.ts";
import { underBasePath } from "./base-path.ts";
import { withControlsNotRestored } from "./disabled-controls.ts";
import { changePage } from "./page-data.ts";
import { withScriptsAfterPaint } from "./paint-first.ts";
import { pagePolicy, withPolicy } from "./policy.ts";

/**
 * Turns a page that the compiled site has rendered into the page that is served. Returns it with its policy.
 */
export function finishPage(rendered: string, basePath: string) {
  const moved = changePage(rendered, (text) => underBasePath(text, basePath));
  const page = withScriptsAfterPaint(withFirstFilesRetried(withControlsNotRestored(moved)));
  const policy = pagePolicy(page);
  return { html: withPolicy(page, policy), policy };
}
