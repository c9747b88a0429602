/** Corrects the texts that the parser of BibTeX makes from LaTeX. */

/** The commands that change only the font, the size or the breaking of lines. */
const formatting = new Set([
  ..."textsf textsl textmd textnormal mathsf sf sl rm normalfont sffamily rmfamily ttfamily".split(" "),
  ..."mdseries bfseries upshape itshape slshape scshape tiny scriptsize footnotesize small".split(" "),
  ..."normalsize large Large LARGE huge Huge protect xspace nobreak allowbreak".split(" "),
]);

/** Replaces the commands that the parser would lose or draw with unusual characters. */
export const withPlainCommands = (tex: string): string =>
  tex.replace(/\\\\|\\([a-zA-Z]+) */g, (whole, name: string = "") => {
    if (/^(?:La|Bib)?TeX$/.test(name)) return `{${name}}`;
    return formatting.has(name) || name === "underline" ? "{}" : whole;
  });

/** The text of an unknown command: its argument, or else its name, which often abbreviates a word. */
export function textOfCommand(tex: string, source: string): string {
  const name = /^\\[a-zA-Z]+/.exec(tex)?.[0];
  const hasArgument = name !== undefined && new RegExp(`\\${name}\\{[^}]`).test(source);
  return (hasArgument ? tex.slice(name.length) : tex).replace(/[\\{}]/g, "");
}

/** In LaTeX, a backtick opens a quotation. Two backticks around a word are still code, as in Markdown. */
export const withQuotes = (text: string): string =>
  text.replace(/`([^`]*?)'(?![\p{L}\p{N}`])/gu, (whole, quoted: string, offset: number) =>
    /[\p{L}\p{N})]/u.test(text[offset - 1] ?? "") ? whole : `‘${quoted}’`,
  );
