/** A language without Latin letters, in which any remaining English stands out. */
import * as base from "@lightcone/base";
import type { Page } from "@playwright/test";

const inGreekLetters = (text: string) =>
  text.replace(/\{\w+\}|[a-z]/gi, (found) =>
    found.length > 1 ? found : "αβψδεφγηιξκλμνοπϙρστθωςχυζ"[parseInt(found, 36) - 10]!,
  );

const disguised = (messages: object): object =>
  Object.fromEntries(
    Object.entries(messages).map(([key, value]) => [
      key,
      typeof value === "string" ? inGreekLetters(value) : disguised(value),
    ]),
  );

export const pseudoMessages = Object.fromEntries(
  Object.values<unknown>(base)
    .filter((value): value is base.Area => value instanceof Object && "english" in value)
    .map(({ name, english }) => [name, disguised(english)]),
);

/** The Latin phrases that a page marks as `lang`, except for code, units and what the author wrote. */
export async function englishOn(page: Page, lang: string, authored: readonly string[]): Promise<string[]> {
  const texts = await page
    .locator(`body :lang(${lang}):not(script, style, noscript, code, code *, kbd, .katex *)`)
    .evaluateAll((elements) =>
      elements.flatMap((element) => [
        ...[...element.childNodes].filter((node) => node instanceof Text).map(({ data }) => data),
        ...["aria-label", "title", "placeholder"].map((name) => element.getAttribute(name) ?? ""),
      ]),
    );
  const own = authored.join(" ").replace(/\s+/g, " ").toLowerCase(); // a name can begin a sentence
  const phrases = texts.flatMap((text) => text.match(/[a-z]{3,}(?: [a-z]+)*/gi) ?? []);
  return [...new Set(phrases)].filter((phrase) => phrase !== "min" && !own.includes(phrase.toLowerCase()));
}
