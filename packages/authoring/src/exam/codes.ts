/** A code shows whether a sheet and a key belong together. Printed sheets have it, so no upgrade may change it. */
import { createHash, randomBytes } from "node:crypto";
import { hashText } from "@lightcone/cells/exercises";
import type { Printed } from "./answer-space.ts";
import { contentOf } from "./content.ts";

/** The prefix says how codes are computed, because an author may keep nothing but the seed. */
export const randomSeed = (): string => `v2-${randomBytes(16).toString("hex")}`;

/** Any other seed may have been used with release 1.1.0, which hashed the markup and let sheets share an order of options. */
export const mayBeReleased = (seed: string): boolean => !/^v2-[\da-f]{32}$/.test(seed);

export function codeOf(questions: readonly Printed[], seed: string): string {
  const html = questions.map(({ sheet }) => sheet).join();
  return hashText(mayBeReleased(seed) ? withReleasedFormulas(html) : contentOf(html)).slice(-5);
}

const renamedClasses =
  /katex-(?<=<span class="[^"]*)(?=accent|base|fix|hdashline|hline|inner|newline|overlay|overline|root|rule|sizing|smash|sout|stretchy|strut|tag|thinbox|underline|vbox)/g;
const heightOfRule =
  /(?<=<mpadded height=")[^"]*(?="(?: depth="[^"]*")? voffset="([^"]*)"><mspace mathbackground)/g;

/** The markup of KaTeX 0.16, which release 1.1.0 hashed. Its classes had no prefix, and the height of a rule's box was its offset. */
const withReleasedFormulas = (html: string): string =>
  html.replace(renamedClasses, "").replace(heightOfRule, "$1");

const codes = /(?<=· code )[\da-f]{5}\b/g;

/** A hash of what a page says in English apart from its codes, and then the codes. A translated page has them in a tag. */
export function identityOf(html = ""): string[] {
  const stated = /<meta name="lightcone-exam" content="([\da-f ]+)"/.exec(html)?.[1];
  if (stated !== undefined) return stated.split(" ");
  const content = contentOf(html);
  return [
    createHash("sha256").update(content.replace(codes, "")).digest("hex"),
    ...(content.match(codes) ?? []),
  ];
}

/** A translated page that counts as the same as this English one. */
export const withIdentity = (html: string, english: string): string =>
  html === english
    ? html
    : html.replace(
        "<title>",
        `<meta name="lightcone-exam" content="${identityOf(english).join(" ")}">\n<title>`,
      );

/** The codes on an earlier page, if the new one says the same apart from its codes. Otherwise the list is empty. */
export function codesToKeep(earlier: string | undefined, html: string): string[] {
  const [hash, ...kept] = identityOf(earlier);
  return hash === identityOf(html)[0] ? kept : [];
}
