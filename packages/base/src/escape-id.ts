/** A text as part of an element's id. Codes replace characters such as `/`, so a link or a selector needs no escaping. */
export const escapeId = (text: string): string =>
  text.replace(/[^\w-]/gu, (character) => `_${character.codePointAt(0)!.toString(16)}_`);
