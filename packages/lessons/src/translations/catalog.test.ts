import { expect, test } from "vitest";
import { catalog, forBrowser, placeholdersFor, placeholdersIn, translationFor } from "./catalog.ts";

const shapeOf = (messages: object) =>
  Object.fromEntries(Object.entries(messages).map(([key, message]) => [key, placeholdersIn(message).sort()]));

test.each(catalog)("every language has all keys of $name, with their placeholders", (area) => {
  for (const tag of ["de", "es"]) {
    const advice = `Update packages/lessons/src/translations/${tag}.json`;
    expect.soft(shapeOf(translationFor(tag).areas[area.name]), advice).toEqual(shapeOf(area.english));
    for (const [key, message] of Object.entries(translationFor(tag).areas[area.name]))
      if (typeof message !== "string") expect(placeholdersFor(area.english[key]), key).toContain("{count}");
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
