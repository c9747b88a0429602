import { expect, test } from "vitest";
import { contrast, schemes, standardColors } from "./colors.ts";
import { faintColors } from "./faint-colors.ts";

test("contrast is that of WCAG, whose lightest readable gray on white is #767676", () => {
  expect(contrast("#000000", "#ffffff")).toBeCloseTo(21);
  expect(contrast("#767676", "#ffffff")).toBeCloseTo(4.54);
  expect(contrast("#ffffff", "#777777")).toBeCloseTo(4.48);
});

test.each(schemes)(
  "one %s color is accepted, or its suggested shade gives readable pages in both schemes",
  { tags: "deep" },
  (scheme) => {
    let suggestions = 0;
    for (const name of Object.keys(standardColors.light))
      for (const color of ["#ff0000", "#00ff00", "#0000ff", "#ffffff", "#000000"]) {
        const complaints = (value: string) =>
          schemes.flatMap((each) => faintColors({ light: {}, dark: {}, [scheme]: { [name]: value } }, each));
        const [first, ...others] = complaints(color);
        if (first === undefined) continue;
        suggestions++;
        expect([first.name, ...others]).toEqual([name]);
        expect(complaints(/#\w+/.exec(first.hint)![0])).toEqual([]);
      }
    expect(suggestions).toBeGreaterThan(20);
  },
);
