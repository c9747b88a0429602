import { toKebabCase } from "@lightcone/lessons";

/** A permanent name in kebab-case for a title: "Café & clocks" becomes `cafe-clocks`. Empty if the title has no Latin letter. */
export const nameFrom = (title: string): string =>
  toKebabCase(title.normalize("NFD").replace(/\p{Mark}/gu, ""));

/** What to do if `nameFrom` finds no name. */
export const needsLetters = (title: string) =>
  `"${title}" has no letter from a to z, so it gives no address. Choose a name with such letters, and then change the title in the file.`;

/** The name of a variable for an id: `vote-once` becomes `voteOnceAnswer`, which is never a word of the language. */
export const variableFor = (id: string): string =>
  `${id.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase())}Answer`;
