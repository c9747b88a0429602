import { expect, test } from "vitest";
import { callWitness } from "./witness.ts";

test("a new record has only its own questions, so the records of a long course do not grow", () => {
  const witness = callWitness();
  for (const path of ["first lesson", "shared"]) witness.fileExists(path);
  witness.beginAgain();
  expect(witness.confirms({ "fileExists another lesson": false })).toBe(true);
  expect(witness.confirms({ "fileExists shared": true })).toBe(false);
  witness.fileExists("shared");
  expect(witness.testimony()).toEqual({ "fileExists shared": false });
});
