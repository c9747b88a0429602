import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { englishMessages, forBrowser, formsOf, placeholdersIn, translationFor } from "./catalog.ts";
import { parseMessages } from "./parse-messages.ts";
import { isMarked } from "./todo.ts";

const shapeOf = (message) => ({
  placeholders: placeholdersIn(message).sort(),
  brackets: [...new Set(formsOf(message).map((form) => form.replace(/[^[\]]/g, "")))],
});

/** These translations are right for any count, although the English has a singular. */
const invariable = {
  de: ["game.replaysWithout", "navigation.resultCount", "text.editors", "verdict.passing"],
  es: [],
};

test.each(["de", "es"])("%s.json has all messages, with their placeholders, brackets and plurals", (tag) => {
  const text = readFileSync(new URL(`${tag}.json`, import.meta.url), "utf8");
  const { entries, problems } = parseMessages(text, `${tag}.json`);
  expect(problems).toEqual([]);
  expect(entries.filter(isMarked)).toEqual([]);
  expect(Object.keys(JSON.parse(text)[tag]).sort()).toEqual([...englishMessages.keys()].sort());
  for (const { key, message } of entries) {
    const english = englishMessages.get(key);
    expect.soft(shapeOf(message), key).toEqual(shapeOf(english));
    if (english.one !== undefined && english.one !== english.other && !invariable[tag].includes(key))
      expect.soft(message, key).toHaveProperty("one");
  }
});

test("a course's messages replace ours, and a region's replace those of its language", () => {
  const own = { "de-ch": { drill: { check: "Swiss" } }, de: { drill: { check: "own", right: "own" } } };
  expect(translationFor("de-CH", own).areas.drill).toMatchObject({
    check: "Swiss",
    right: "own",
    practice: "Übung",
  });
  expect(translationFor("en-GB", own)).toBeUndefined();
  expect(translationFor("he", own)).toEqual({ lang: "he", dir: "rtl", areas: {} });
});

test("a page gets only the areas that its scripts use", () => {
  const { areas } = forBrowser(translationFor("es"));
  expect(areas.drill.check).toBe("Comprobar");
  expect(areas.exam).toBeUndefined();
});

test("one message gives a language both areas of scenes, whose sentences share their parts", () => {
  const areasOf = (tag, own) => translationFor(tag, { [tag]: own }).areas;
  expect(areasOf("gl", { game: { oneMove: "1" } })).toEqual({ game: { oneMove: "1" }, scene: {} });
  expect(areasOf("gl", { player: { next: ">" } })).toEqual({ player: { next: ">" } });
  expect(areasOf("en", { scene: { youWin: "Well done." } })).toEqual({ scene: { youWin: "Well done." } });
});
