import { stylesOf } from "../html/front-page.ts";
import { pagePolicy, withPolicy } from "../html/policy.ts";

/**
 * The page that a reader without a connection gets for an address that is not stored. The service worker replaces the comment
 * by the list of stored lessons.
 * @param html A page of the course, whose styles this page uses.
 */
export function offlinePage(html: string) {
  const page = `<!doctype html><html lang="en"><head><meta charset="utf-8"/>
<meta name="viewport" content="width=device-width, initial-scale=1"/><title>You are offline</title>
${stylesOf(html)}</head>
<body><main><div class="plain" style="padding-block-end:4rem"><h1>You are offline</h1>
<p>The course’s server cannot be reached, and this page is not stored in your browser. <a href="">Try again</a> when you have a connection. Your saved work is not affected.</p>
<!--lessons--></div></main></body></html>`;
  return withPolicy(page, pagePolicy(page));
}
