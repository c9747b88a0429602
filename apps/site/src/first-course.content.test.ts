/** The first course needs only plain functions. Handlers that return lists of effects wait until after the key points. */
import { maskCommentsAndLiterals } from "@lightcone/cells";
import { expect, test } from "vitest";
import { realLesson } from "./fixtures/real-course.ts";

/** A handler may get its effects from any helper, so every function that returns a list with items counts. */
const returnsEffects = (source: string) =>
  /(\breturn|=>)[\s(]*\[\s*[^\s\]]|\b(effects|defineProtocol|drafting)\b/.test(
    maskCommentsAndLiterals(source),
  );

async function openCodeOf(slug: string) {
  const { cells, exercises, extras } = await realLesson(slug);
  const later = [...(extras?.cells ?? []), ...(extras?.exercises ?? [])];
  return [
    ...cells.filter(({ isFolded }) => !isFolded),
    ...exercises.map(({ id, start }) => ({ id, source: start.text })),
  ].map(({ id, source }) => ({ id, source, isExtra: later.includes(id) }));
}

test.each(["introduction", "fallacies", "system-models", "cap"])(
  "before the key points of %s, no starter or open cell returns a list of effects",
  async (slug) => {
    const code = (await openCodeOf(slug)).filter(({ isExtra }) => !isExtra);
    expect(code).not.toEqual([]);
    expect(code.filter(({ source }) => returnsEffects(source)).map(({ id }) => id)).toEqual([]);
  },
);

test("the auction with handlers does return such lists, after the key points", async () => {
  const found = (await openCodeOf("system-models")).filter(({ source }) => returnsEffects(source));
  expect(found).toContainEqual(expect.objectContaining({ id: "close-the-auction", isExtra: true }));
});
