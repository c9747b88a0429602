/** The size of a frame in CSS pixels, until the embedded page reports its own height. */
export const defaultSize = { width: 800, height: 640 } as const;

/** The message with which an embedded page reports its height. Canvas and other learning platforms know it. */
export const resizeSubject = "lti.frameResize";

/**
 * Gives each of our frames the height that it reports. The text is the same in every snippet, so one hash allows it in a
 * content security policy. It has no `&` and no `<`, which the editors of some sites would rewrite.
 */
const listener =
  `addEventListener("message",function(e){if(e.data?.subject==="${resizeSubject}")` +
  `for(const f of document.querySelectorAll("iframe[data-lightcone]"))` +
  `if(f.contentWindow===e.source)f.style.height=Number(e.data.height)+"px"})`;

/** The HTML that shows an embed page in another site. `address` is complete, with its origin. The link remains if a site removes frames. */
export function embedSnippet(address: string, title: string, height: number = defaultSize.height): string {
  return (
    `<iframe src="${escaped(address)}" title="${escaped(title)}" width="${defaultSize.width}" height="${height}" ` +
    `style="width:100%;border:0" loading="lazy" data-lightcone></iframe>\n` +
    `<p><a href="${escaped(address)}">Open “${escaped(title)}”</a></p>\n<script>${listener}</script>`
  );
}

const escaped = (text: string) => text.replace(/[&<>"]/g, (mark) => `&#${mark.charCodeAt(0)};`);
