/** Reads the facts that released recordings and games hold only as text. New data has fields instead, so add nothing here. */

/** Released solutions may shorten any name, even that of an author's button: "Lose Copy" for "Lose Copy from A to B". */
export const withoutNodes = (name: string): string => name.replace(/^(.*) (?:from|between) .*$/, "$1");
