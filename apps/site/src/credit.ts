import type { Reuse } from "@lightcone/mdx";

export const credit = {
  copyright: "© The Lightcone authors",
  license: "CC BY 4.0",
  url: "https://creativecommons.org/licenses/by/4.0/",
};

/** The words before the link to the license. */
export const creditText = (reuse: Reuse): string =>
  `${reuse === "copied" ? "Adapted from" : "From"} Lightcone, ${credit.copyright}, under`;

/** The credit as a paragraph to append to Markdown; empty for a course's own text. */
export const creditMarkdown = (reuse: Reuse | undefined): string =>
  reuse === undefined ? "" : `\n\n${creditText(reuse)} [${credit.license}](${credit.url}).\n`;
