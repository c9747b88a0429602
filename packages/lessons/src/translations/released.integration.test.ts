import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { releasedFile, shapesInHistory } from "../../test/translations/released.ts";

test("the list of released messages is current; if not, run `npm run generate`", { tags: "deep" }, async () =>
  expect(JSON.parse(readFileSync(releasedFile, "utf8"))).toEqual(await shapesInHistory()),
);
