import { expect, test } from "vitest";
import { codeOnly, withoutComments } from "./blanked.ts";

test("comments and texts become spaces, and the code keeps its place", () => {
  const source = 'f("a//b", /* c\nd */ `e${g}`, /"/); // 🙂';
  expect(withoutComments(source)).toBe('f("a//b",     \n     `e${g}`, /"/);      ');
  expect(codeOnly(source)).toBe('f("    ",     \n     ` ${g}`,    );      ');
});

test("the text after an unreadable token stays", () => {
  expect(codeOnly('/* a */ f("b); // c')).toBe('        f("b); // c');
});
