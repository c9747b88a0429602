/** Words the facts and the first states that the opponent has chosen. Shrinking has left only those that the failure needs. */
import { type Phrase, phrase, type Sentence, withPeriod } from "@lightcone/base";
import type { Scene } from "@lightcone/opponent/scenarios/stage";
import type { ScriptLine } from "@lightcone/simulation";
import { quote } from "./describe-calls.ts";

type Choices = {
  /** The customer or the service. */
  readonly owner: string;
  readonly given: object;
  /** The same fields in the plainest scenario. */
  readonly plain: object | undefined;
};

export function describeFacts(scene: Scene, line: ScriptLine, plain: object | undefined): Sentence[] {
  const { client, customer = client, facts = {}, operation } = line;
  const sent = JSON.stringify(operation);
  const isSent = (value: unknown) => typeof value === "string" && value.length > 1 && sent.includes(value);
  return describeChoices(scene, { owner: customer, given: facts, plain }, (name, value, given) =>
    isSent(given) ? undefined : phrase("factIs", { client: customer, name, value }),
  );
}

export const describeFirstState = (scene: Scene, choices: Choices): Sentence[] =>
  describeChoices(scene, choices, (name, value) =>
    phrase("stateBegins", { node: choices.owner, name, value }),
  );

/** `describe` words a field for which the author has no words. */
function describeChoices(
  { words = {} }: Scene,
  { owner, given, plain = {} }: Choices,
  describe: (name: string, value: number | Phrase, given: unknown) => Phrase | undefined,
): Sentence[] {
  return Object.entries(given).flatMap(([name, value]): Sentence[] => {
    if (JSON.stringify(value) === JSON.stringify(Reflect.get(plain, name))) return [];
    if (Object.hasOwn(words, name)) {
      const text = words[name]!(value, owner);
      return typeof text === "string" && text !== "" ? [withPeriod(text)] : [];
    }
    const readable = describeValue(value);
    const sentence = readable === undefined ? undefined : describe(splitName(name), readable, value);
    return sentence === undefined ? [] : [sentence];
  });
}

/** Undefined for nested data, which no sentence can make readable. */
function describeValue(value: unknown): number | Phrase | undefined {
  if (typeof value === "number") return Number.isFinite(value) ? value : undefined;
  if (typeof value === "boolean") return phrase(value ? "isTrue" : "isFalse");
  const items: unknown[] = [value ?? []].flat();
  if (items.some((item) => typeof item === "object")) return undefined;
  const text = items.join(", ");
  return text === "" ? phrase("isEmpty") : phrase("quoted", { text: quote(text) });
}

/** Turns "_isUnlucky" into "is unlucky". */
const splitName = (name: string): string =>
  name
    .replace(/(?<=\p{Ll})\p{Lu}/gu, (capital) => ` ${capital.toLowerCase()}`)
    .replaceAll("_", " ")
    .trim();
