import { toKebabCase } from "@lightcone/mdx";
import anyAscii from "any-ascii";

/** A permanent name in kebab-case for a title: "Größe & Zeit" becomes `grosse-zeit`. Empty if the title has no Latin letter. */
export function nameFrom(title: string): string {
  const words = title
    .normalize("NFD")
    .replace(/\p{Mark}/gu, "")
    .replace(/(?<=[\p{Ll}\d])(?<!ß)(?=\p{Lu})/gu, " "); // ß also occurs among capitals
  return toKebabCase(words.replace(/\p{Script=Latin}+/gu, (letters) => anyAscii(letters).toLowerCase()));
}

/** What to do if `nameFrom` finds no name. */
export const needsLetters = (title: string) =>
  `"${title}" has no letter from a to z, so it gives no address. Choose a name with such letters, and then change the title in the file.`;

/** The name of a variable for an id: `vote-once` becomes `voteOnceAnswer`, which is never a word of the language. */
export const variableFor = (id: string): string =>
  `${id.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase())}Answer`;
