/** Lets Lightcone's own narrators and labels record phrases. The functions of authors return only text. */
import type { Phrase, Phrased } from "@lightcone/base";
import { anything, listOf, record, text } from "../values/shape.ts";

/** An English text, with one phrase for each of its sentences. A text without words of ours has none. */
export type Sentences = { readonly text: string; readonly phrases?: readonly Phrase[] };

const writers = new WeakMap<object, (input: never) => Sentences | undefined>();

/** A `narrate` or a `label`. It returns text like any other, so that an author's function can call it. */
export function withPhrases<Input>(write: (input: Input) => Sentences | undefined) {
  const plain = (input: Input): string | undefined => write(input)?.text;
  writers.set(plain, write);
  return plain;
}

/** The function behind a result of `withPhrases`. */
export const writerOf = <Input>(plain: object | undefined) =>
  (plain && writers.get(plain)) as ((input: Input) => Sentences | undefined) | undefined;

/** Only the code that words a phrase checks it, so that a wrong one costs the translation and not the scene. */
export const uncheckedPhrases = anything<readonly Phrase[]>();

export const readPhrased = listOf(record<Phrased>({ text, phrase: anything() }));
