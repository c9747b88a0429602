/** Imports between the folders of this package point one way. */
import { orderProblems, readSources } from "@lightcone/config/folder-order";
import { expect, test } from "vitest";

/** From the bottom to the top. */
const folders = ["analysis", "runtime", "library"];

test("a module imports only from its own folder and from lower ones", () => {
  const sources = readSources(import.meta.dirname);
  expect(sources.flatMap((source) => orderProblems(source, folders))).toEqual([]);
});
