// @ts-check

/** Everything but ASCII, except the characters that a reference in HTML cannot name. */
const wide = /[\u{a0}-\u{d7ff}\u{e000}-\u{10ffff}]/gu;

/** The elements in which a browser does not read character references. */
const rawText = /(<script\b.*?<\/script>|<style\b.*?<\/style>)/s;

/** A reference is longer than its character, so a page may have at most this share of them. A page in Greek stays as it is. */
const mostShare = 0.02;

/**
 * Writes the text and the data of a page in ASCII. One curly quote makes Chromium store the whole page with two bytes for each
 * character, and decoding a long lesson then takes three times as long, in a task that cannot be divided.
 * @param {string} html
 */
export function inAscii(html) {
  if ((html.match(wide)?.length ?? 0) > html.length * mostShare) return html;
  return html
    .split(rawText)
    .map((part, i) => {
      if (i % 2 === 0) return part.replace(wide, (character) => `&#${character.codePointAt(0)};`);
      return part.startsWith('<script type="application/json"') ? part.replace(wide, asEscapes) : part;
    })
    .join("");
}

/** JSON has one escape for each half of a surrogate pair. @param {string} character */
const asEscapes = (character) =>
  character.replace(/[^]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);
