import * as fc from "fast-check";
import { expect, test } from "vitest";
import { hashText } from "./hash.ts";

test("hashes match the test vectors of FNV-1a, so stored hashes stay valid", () => {
  expect(hashText("")).toBe("0-811c9dc5");
  expect(hashText("a")).toBe("1-e40c292c");
  expect(hashText("foobar")).toBe("6-bf9cf968");
});

test("texts that differ in one character have different hashes", async () => {
  await fc.assert(
    fc.property(fc.string({ minLength: 1 }), fc.nat(), (text, at) => {
      const place = at % text.length;
      const changed = `${text.slice(0, place)}${text[place] === "x" ? "y" : "x"}${text.slice(place + 1)}`;
      return hashText(changed) !== hashText(text);
    }),
  );
});
