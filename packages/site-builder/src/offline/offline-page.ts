import { stylesOf } from "../html/front-page.ts";
import { pagePolicy, withPolicy } from "../html/policy.ts";
import { type MessageKey, messagesIn } from "./page-messages.ts";

/**
 * The page that a reader without a connection gets for an address that is not stored. The service worker replaces the comment
 * by the list of stored lessons.
 * @param html A page of the course, whose styles and language this page uses.
 */
export function offlinePage(html: string) {
  const { isTranslated, mark, text } = messagesIn(html);
  const forWorker = (key: MessageKey) =>
    isTranslated ? `<!--${key} <p${mark(key)}>${text(key)}</p>-->` : "";
  const page = `<!doctype html><html${mark() || ' lang="en"'}><head><meta charset="utf-8"/>
<meta name="viewport" content="width=device-width, initial-scale=1"/><title>${text("title")}</title>
${stylesOf(html)}</head>
<body><main><div class="plain" style="padding-block-end:4rem"><h1${mark("title")}>${text("title")}</h1>
<p${mark("explanation")}>${text("explanation").replace(/\[(.*?)\]/, '<a href="">$1</a>')}</p>
<!--lessons-->${forWorker("noLessons")}${forWorker("storedLessons")}</div></main></body></html>`;
  return withPolicy(page, pagePolicy(page));
}
