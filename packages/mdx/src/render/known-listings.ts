import type { HighlighterCore } from "shiki/core";

const known = new Map<string, string>();
const mostKnown = 300;

/** A highlighter that remembers recent blocks of code, because most of them stay the same while their lesson is edited. */
export const withKnownListings = (highlighter: HighlighterCore): HighlighterCore => ({
  ...highlighter,
  codeToHtml(code, options) {
    const key = JSON.stringify([code, options.lang, options.meta]);
    if (!known.has(key)) {
      if (known.size >= mostKnown) known.clear();
      known.set(key, highlighter.codeToHtml(code, options));
    }
    return known.get(key)!;
  },
});
