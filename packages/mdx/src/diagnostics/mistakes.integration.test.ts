/** Every mistake that an author can make produces one message, and its advice works. */
import { describe, expect, test } from "vitest";
import { mistakes } from "../../test/mistakes/all.ts";
import { problemsWith } from "../../test/mistakes/read-texts.ts";

describe.each(Object.entries(mistakes))("%s", (_, group) => {
  test.each(group)("$name", async ({ broken, fixed, message }) => {
    expect(await problemsWith(broken)).toEqual([message]);
    expect(await problemsWith(fixed)).toEqual([]);
  });
});
