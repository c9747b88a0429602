import { expect, test } from "vitest";
import { changeBetween, withInput, type UndoHistory } from "./undo-history.ts";

const after = (first: string, ...inputs: readonly (readonly [text: string, inputType?: string])[]) =>
  inputs.reduce<UndoHistory>(
    (history, [text, inputType = "insertText"]) => withInput(history, text, inputType),
    { texts: [first], at: 0 },
  );

test("a word is one step, and a space or another kind of input starts the next", () => {
  const typed = after("", ["a"], ["ab"], ["ab "], ["ab c"], ["ab ", "deleteContentBackward"]);
  expect(typed.texts).toEqual(["", "ab", "ab c", "ab "]);
});

test("a letter at another place starts a step", () => {
  expect(after("--", ["a--"], ["a--b"]).texts).toEqual(["--", "a--", "a--b"]);
});

test("Undo and Redo move through the steps, and a new input replaces the later ones", () => {
  const undone = after("", ["a"], ["a "], ["", "historyUndo"]);
  expect(undone).toEqual({ texts: ["", "a", "a "], at: 0 });
  expect(withInput(undone, "a", "historyRedo").at).toBe(1);
  expect(withInput(undone, "b", "insertText").texts).toEqual(["", "b"]);
});

test("an Undo that leads to an unknown text is a step of its own", () => {
  expect(after("", ["a"], ["ab"], ["a", "historyUndo"])).toEqual({ texts: ["", "ab", "a"], at: 2 });
});

test.each([
  ["aa", "aaa", { start: 2, end: 2, inserted: "a" }],
  ["one two", "one", { start: 3, end: 7, inserted: "" }],
  ["same", "same", { start: 4, end: 4, inserted: "" }],
  ["\u{1f600}", "\u{1f601}", { start: 0, end: 2, inserted: "\u{1f601}" }],
  ["\u{1f600}", "\u{1fa00}", { start: 0, end: 2, inserted: "\u{1fa00}" }],
])("the change from %s to %s is small and has whole characters", (before, text, change) => {
  expect(changeBetween(before, text)).toEqual(change);
});
