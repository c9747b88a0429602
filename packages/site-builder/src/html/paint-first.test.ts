import { expect, test } from "vitest";
import { withScriptsAfterPaint } from "./paint-first.ts";

const [a, b] = ["a", "b"].map((name) => `<script src="/c/${name}.js" async=""></script>`);
const theme = "<script>theme()</script>";
const old = '<script src="/c/old.js" noModule=""></script>';
const preload = '<link rel="preload" as="script" fetchPriority="low" href="/c/b.js"/>';
const font = '<link rel="preload" href="/c/font.woff2" as="font"/>';

test("asynchronous scripts wait in a template, in their order; what the first paint needs stays where it was", () => {
  const page = withScriptsAfterPaint(
    `<head>${font}${preload}${a}${theme}${old}</head><body><p>Text</p>${b}</body>`,
  );
  const [, mover] = /<\/template>(<script>[^<]*<\/script>)/.exec(page) ?? [];
  expect(page).toBe(
    `<head>${font}${theme}${old}<template>${a}${b}</template>${mover}</head><body><p>Text</p></body>`,
  );
});

test("a page without such scripts is one that Next writes in another way than this expects", () => {
  expect(() => withScriptsAfterPaint(`<head>${theme}</head><body></body>`)).toThrow(/asynchronous/);
});
