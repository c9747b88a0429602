/**
 * A mechanical language without Latin letters, in which any English word stands out. `fixtures/1.2.0/translations.json` is
 * `pseudoAreas` of the English messages of 1.2.0, under the tag "ru". It stands for a course's file, so never change it.
 */
import type { Area, Message, Translation } from "@lightcone/base";

const latin = "abcdefghijklmnopqrstuvwxyz";
const cyrillic = "абцдефгхийклмнопщрстувшжыз";

function letterFor(letter: string): string {
  const small = cyrillic[latin.indexOf(letter.toLowerCase())]!;
  return letter === letter.toLowerCase() ? small : small.toUpperCase();
}

const pseudoText = (text: string) =>
  text.replace(/(\{\w+\})|[a-z]/gi, (letter, placeholder?: string) => placeholder ?? letterFor(letter));

const pseudoMessage = (message: Message): Message =>
  typeof message === "string"
    ? pseudoText(message)
    : (Object.fromEntries(
        Object.entries(message).map(([form, text]) => [form, pseudoText(text!)]),
      ) as Message);

export const pseudoAreas = (areas: readonly Area[]): Translation["areas"] =>
  Object.fromEntries(
    areas.map(({ name, english }) => [
      name,
      Object.fromEntries(Object.entries(english).map(([key, message]) => [key, pseudoMessage(message)])),
    ]),
  );
