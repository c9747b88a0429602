/** Plurals, numbers, lists and dates in a language. English needs `Intl` only for dates, so it also works in cells. */
import { groupDigits } from "./group-digits.ts";

// oxlint-disable-next-line no-restricted-globals -- every use names its language, and no run depends on the result
const intl = () => Intl;

/** If the engine does not know a language, it must not take that of the machine. */
const localesOf = (tag: string) => [tag, "en"];

export const isEnglish = (tag = "en"): boolean => /^en\b/i.test(tag);

/** The scripts in modern use that run from right to left. Engines differ in how `Intl.Locale` reports a direction. */
const rightToLeft = /^(?:Adlm|Arab|Aran|Hebr|Mand|Nkoo|Rohg|Syrc|Thaa)$/;

export function directionOf(tag: string): "ltr" | "rtl" {
  if (tag === "en") return "ltr"; // the first use of `Intl` blocks a page while it loads its tables
  const { Locale } = intl();
  return rightToLeft.test(new Locale(tag).maximize().script ?? "") ? "rtl" : "ltr";
}

export type PluralForm = "zero" | "one" | "two" | "few" | "many" | "other";

export function pluralFormIn(tag: string, count: number): PluralForm {
  if (isEnglish(tag)) return count === 1 ? "one" : "other";
  const { PluralRules } = intl();
  return new PluralRules(localesOf(tag)).select(count);
}

/** The digits are those of code and pictures. */
export function numberIn(tag: string, number: number, useGrouping: boolean): string {
  if (isEnglish(tag)) return useGrouping ? groupDigits(number) : String(number);
  const { NumberFormat } = intl();
  const options = { useGrouping, numberingSystem: "latn", maximumFractionDigits: 20 };
  return new NumberFormat(localesOf(tag), options).format(number);
}

/** A duration such as `1.9 s` with the decimal mark of a language. Any other text stays as it is. */
export const durationIn = (tag: string, text: string): string =>
  text.replace(/^\d+\.\d+(?= (?:ms|s|min|h)$)/, (amount) => numberIn(tag, Number(amount), false));

export type DateFormat = Intl.DateTimeFormatOptions;

export function dateIn(tag: string, timeMs: number, format: DateFormat): string {
  const { DateTimeFormat } = intl();
  return new DateTimeFormat(localesOf(tag), { numberingSystem: "latn", ...format }).format(timeMs);
}

/** The items, and the words between them. Our English has no comma before the last. */
export function listPartsIn<Item>(
  tag: string,
  items: readonly Item[],
  word: "and" | "or",
): (Item | string)[] {
  if (isEnglish(tag))
    return items.flatMap((item, place) =>
      place === 0 ? [item] : [place === items.length - 1 ? ` ${word} ` : ", ", item],
    );
  const { ListFormat } = intl();
  const rest = [...items];
  return new ListFormat(localesOf(tag), { type: word === "and" ? "conjunction" : "disjunction" })
    .formatToParts(items.map((item) => String(item) || " "))
    .map(({ type, value }) => (type === "element" ? rest.shift()! : value));
}

/** "A, B und C", for a list outside a message. */
export const listedIn = (tag: string, items: readonly string[]): string =>
  listPartsIn(tag, items, "and").join("");
