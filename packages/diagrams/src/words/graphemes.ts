/** A flag, or a character with all that attaches to it: a joined consonant or emoji, marks, a skin tone, and the rest of a syllable. */
const grapheme =
  /\p{RI}{2}|[^](?:[\u094d\u09cd\u17d2]\p{L}|\u200d\p{Extended_Pictographic}|[\p{M}\p{Emoji_Modifier}\u0e33\u1160-\u11ff\uff9e\uff9f]|\u200c|\u200d)*/gu;

/** The characters of a text as a reader sees them. Unlike `Intl.Segmenter`, a pattern gives the same result in every engine. */
export const graphemesOf = (text: string): readonly string[] => text.match(grapheme) ?? [];
