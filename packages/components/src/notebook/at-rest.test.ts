import { expect, test } from "vitest";
import { atRest } from "./at-rest.ts";

test("an import that begins before the page shows the open notebook happens in that notebook", async () => {
  const applied = [];
  const savedWork = {
    everything: async () => "all work",
    placed: (file) => `${file}, moved`,
    change: async (changes) => void applied.push(...changes),
  };
  const { session } = atRest({ slug: "lesson", cells: [], inputs: [] }, async () => ({
    session: { savedWork },
  }));
  expect(await session.savedWork.everything()).toBe("all work");
  expect(await session.savedWork.placed("a file")).toBe("a file, moved");
  await session.savedWork.change(["an edit"]);
  expect(applied).toEqual(["an edit"]);
});
