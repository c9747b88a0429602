/** The escapes of one character beyond ASCII. Those of ASCII, such as `%2F` and `%20`, differ in meaning from their characters. */
const escapedCharacter =
  /%[CD][\dA-F]%[89AB][\dA-F]|%E[\dA-F](?:%[89AB][\dA-F]){2}|%F[0-4](?:%[89AB][\dA-F]){3}/gi;

/** Characters that cannot be seen, change the direction, or look like the punctuation of an address. */
const misleading = /[\p{C}\p{Z}\p{Default_Ignorable_Code_Point}\u2044\u2215\u29f8／？＃％＆＝]/u;

/**
 * A text whose paths and queries read as their author wrote them: `GET /b%C3%BCcher` becomes `GET /bücher`.
 * The result is only for display, because saved plays name a message by its encoded label.
 */
export const decodedPaths = (text: string): string =>
  text.replace(/\/\S*/g, (path) => path.replace(escapedCharacter, decoded));

function decoded(escapes: string): string {
  try {
    const character = decodeURIComponent(escapes);
    return misleading.test(character) ? escapes : character;
  } catch {
    // The bytes have the form of UTF-8, but encode no character.
    return escapes;
  }
}
