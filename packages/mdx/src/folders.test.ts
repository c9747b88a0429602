import { orderProblems, readSources } from "@lightcone/config/folder-order";
import { expect, test } from "vitest";

/** From the bottom to the top. The README says what belongs in each. */
const folders = [
  "syntax",
  "model",
  "diagnostics",
  "files",
  "theme",
  "translations",
  "text",
  "markdown",
  "private-notes",
  "recovery",
  "bibliography",
  "references",
  "components",
  "exercises",
  "lesson",
  "render",
  "labs",
  "assignments",
  "course",
  "included",
  "notebook",
  "guides",
  "editor",
  ".",
];

test("a folder imports only from lower folders", () => {
  expect(readSources(import.meta.dirname).flatMap((source) => orderProblems(source, folders))).toEqual([]);
});
