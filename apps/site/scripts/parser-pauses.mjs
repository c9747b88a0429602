// @ts-check

/** Chromium's parser ends its task after each script in the body. This script leaves nothing behind that React could find. */
export const pause = "<script>document.currentScript.remove()</script>";

/** A phone parses this many characters in about 10 ms. */
const between = 20_000;

/**
 * Lets browsers parse a long page in short tasks. A pause is the last child of an element that holds text, so that it changes
 * nothing for readers without scripts. React writes `<` in texts, attributes and its data in other ways.
 * @param {string} html
 */
export function withParserPauses(html) {
  let last = html.indexOf("<body");
  return html.replace(/<\/(?:p|td|li|figure)>/g, (end, /** @type {number} */ at) => {
    if (at - last < between) return end;
    last = at;
    return pause + end;
  });
}
