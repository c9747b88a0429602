import { expect, test } from "vitest";
import { maskCommentsAndLiterals, maskComments } from "./mask.ts";

test("comments and texts become spaces, and the code keeps its place", () => {
  const source = 'f("a//b", /* c\nd */ `e${g}`, /"/); // 🙂';
  expect(maskComments(source)).toBe('f("a//b",     \n     `e${g}`, /"/);      ');
  expect(maskCommentsAndLiterals(source)).toBe('f("    ",     \n     ` ${g}`,    );      ');
});

test("the text after an unreadable token stays", () => {
  expect(maskCommentsAndLiterals('/* a */ f("b); // c')).toBe('        f("b); // c');
});
