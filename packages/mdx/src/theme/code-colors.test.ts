import { describe, expect, test } from "vitest";
import { loadHighlighter } from "../render/highlighter.ts";
import { backgrounds, palettes, themes } from "./code-colors.ts";

test("highlighted code has only the colors of the palettes", async () => {
  const code = `/** Doc {@link x} */ import * as x from "y"; // todo
      export default abstract class B<T extends keyof A> implements C { #p?: Map<string, 1n>; static { super.q(); } }
      const f = async function* <T,>(a: T, n = 0x10_0): AsyncGenerator<void> { yield* \`x\${n!}\\n\`; return /[a-z]+\\d/giu; };
      type A = { readonly [K in "a" | 'b']?: undefined }; enum E { a = 1 } label: for (;;) { if (!a?.b ?? null) break label; }
      declare module "m" { let u: unknown; } @decorated() let v = <any>{ ...w, [k]: this, m() {} } satisfies typeof import("z");`;
  const html = (await loadHighlighter()).codeToHtml(code, {
    lang: "typescript",
    themes,
    defaultColor: false,
  });
  const used = (theme: string) =>
    new Set([...html.matchAll(new RegExp(`--shiki-${theme}:(#[0-9A-F]{6})`, "g"))].map(([, color]) => color));
  const known = (theme: "light" | "dark") =>
    new Set(Object.values(palettes[theme]).map((color) => color.toUpperCase()));
  expect(used("light")).toEqual(known("light"));
  expect(used("dark")).toEqual(known("dark"));
});

test("the tags of MDX have colors", { tags: "deep" }, async () => {
  const highlighter = await loadHighlighter();
  await highlighter.loadLanguage("mdx");
  const html = highlighter.codeToHtml('<Drill id="a" />', { lang: "mdx", themes, defaultColor: false });
  for (const color of [palettes.light.type, palettes.light.string])
    expect(html).toContain(color.toUpperCase());
});

/** Relative luminance and contrast ratio as WCAG 2.2 defines them. */
function luminance(color: string): number {
  const [red, green, blue] = [1, 3, 5].map((at) => {
    const value = Number.parseInt(color.slice(at, at + 2), 16) / 255;
    return value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4;
  }) as [number, number, number];
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

function contrast(a: string, b: string): number {
  const [dark, light] = [luminance(a), luminance(b)].sort((x, y) => x - y) as [number, number];
  return (light + 0.05) / (dark + 0.05);
}

describe.each(["light", "dark"] as const)("the %s palette", (theme) => {
  const pairs = Object.entries(palettes[theme]).flatMap(([word, color]) =>
    backgrounds[theme].map((background) => ({ word, color, background })),
  );

  test.each(pairs)("$word $color has enough contrast on $background", ({ color, background }) => {
    expect(contrast(color, background)).toBeGreaterThanOrEqual(4.5);
  });
});

test("contrast is computed as in the standard", () => {
  expect(contrast("#000000", "#ffffff")).toBe(21);
  expect(contrast("#777777", "#ffffff")).toBeCloseTo(4.48, 2);
});
