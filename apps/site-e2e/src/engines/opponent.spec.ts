/** A worker that has already run cells evaluates the opponent's code. */
import type { Drawn } from "../light-editor.ts";
import { test } from "./fixtures.ts";

test("the opponent defeats an edit", async ({ tab }) => {
  const editor = "#cell-courier .lc-light-input";
  await tab.open("lessons/opponent/");
  await tab.saveData();
  await tab.press("courier", "Edit");
  await tab.count(editor).toBe(1);
  const source = await tab.driver.evaluate(
    (editor) => document.querySelector<Drawn>(editor)!.cmTile.root.view.state.doc.toString(),
    editor,
  );
  await tab.paste(editor, source.replace("number = 1", "number = 2"));
  await tab.click("#cell-courier .lc-attack");
  await tab.text(".lc-opponent").toContain("Your code lost in two moves.");
});
