import { orderProblems, readSources } from "@lightcone/config/folder-order";
import { expect, test } from "vitest";

/** From the bottom to the top. The README says what belongs in each. */
const folders = [
  "built",
  "cache",
  "course",
  "types",
  "execute",
  "modules",
  "cells",
  "exercises",
  "drills",
  "compare",
  "recordings",
  "games",
  "references",
  "command",
  "contained",
  "labs",
  "reproduce",
  "matrix",
  "publish",
  "check",
  "exam",
  "grade",
  ".",
];

test("a folder imports only from lower folders", () => {
  expect(readSources(import.meta.dirname).flatMap((source) => orderProblems(source, folders))).toEqual([]);
});
