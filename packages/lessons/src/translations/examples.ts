/** What a translator needs to know beyond a message's own text. No code in the browser may import this. */

/** One line of English about the message "AREA.KEY": an example of its whole sentence, an explanation, or both. */
export const translatorNote = (key: string): string | undefined =>
  key === "scene.event" ? "Example: A and B crashed." : undefined;
