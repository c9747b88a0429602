/** The id of the text of a lesson or a guide. "Skip to the content" leads there. */
export const textId = "lc-text";
