/** The limits of a notebook. A lesson of the course has about 25,000 characters and 25 blocks. */
export const limits = {
  blocks: 300,
  inputs: 40,
  /** Text and code together. */
  characters: 400_000,
  /** An id, the name of an input, a fingerprint or a release. */
  name: 100,
  /** A title, a label, a summary or another short text. */
  label: 1000,
  /** The options of a choice, the objectives of a notebook, and the faults in a picture. */
  items: 200,
  /** The characters of one text block. */
  textCharacters: 30_000,
  /** The lines of one text block. */
  textLines: 1000,
  /** Marks are characters with a meaning in Markdown. The parser's time grows with the square of their number in a paragraph. */
  paragraphMarks: 1000,
  /** The marks, line breaks and table cells in all text blocks together. */
  marks: 20_000,
  /** Lists, quotations and elements inside one another, and values inside one another in a link. */
  depth: 32,
  /** The characters after `#` in a link that can still be opened. */
  link: 100_000,
  /** The characters of a whole address that chat and mail programs reliably keep. */
  shortLink: 2000,
} as const;
