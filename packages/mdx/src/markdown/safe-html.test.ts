import { expect, test } from "vitest";
import { translationFor } from "../translations/catalog.ts";
import { withSafeHtml } from "./safe-html.ts";

test("the labels of a note's tables and checkboxes have its language", () => {
  const value = '<table><tr><td><input type="checkbox"></td></tr></table>';
  const tree = withSafeHtml(
    { type: "root", children: [{ type: "html", value }] },
    () => {},
    translationFor("de"),
  );
  expect(JSON.stringify(tree)).toMatch(/"Tabelle".*"Erledigt"/);
});
