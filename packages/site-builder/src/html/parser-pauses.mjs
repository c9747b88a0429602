// @ts-check

/**
 * Lays out what the parser has added, so that the next frame does not have to lay out everything at once. After a script in the body,
 * Chromium's parser also ends its task within 10 ms. This script leaves nothing behind that React could find.
 */
export const pause = "<script>document.currentScript.remove();document.body.offsetHeight</script>";

/**
 * The number of characters until the next pause. The start of a page is the slowest part: it is on the screen, and the browser prepares
 * each style and font at its first use. Later, a phone parses 20,000 characters in about 10 ms.
 * @param {number} parsed the number of characters of the body before this pause
 */
const gapAfter = (parsed) => Math.min(Math.max(parsed / 5, 800), 20_000);

/**
 * Lets browsers parse and lay out a page in short tasks. The first pause is at the start of the body, where the browser prepares the
 * style sheets. Any other pause is the last child of an element that holds text or shapes, so that it changes nothing for readers without
 * scripts. React writes `<` in texts, attributes and its data in other ways.
 * @param {string} html
 */
export function withParserPauses(html) {
  const start = html.indexOf("<body");
  let next = start + gapAfter(0);
  return html
    .replace(/<\/(?:p|td|li|figure|pre|g)>/g, (end, /** @type {number} */ at) => {
      if (at < next) return end;
      next = at + gapAfter(at - start);
      return pause + end;
    })
    .replace(/<body[^>]*>/, (body) => body + pause);
}
