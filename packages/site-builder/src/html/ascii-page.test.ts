import { expect, test } from "vitest";
import { inAscii } from "./ascii-page.mjs";

const english = `<p>${"plain text ".repeat(100)}</p>`;
const changed = (markup: string) => inAscii(english + markup).slice(english.length);

test("texts and attributes get references", () => {
  expect(changed('<p title="Δ">“é🙂”</p>')).toBe('<p title="&#916;">&#8220;&#233;&#128578;&#8221;</p>');
});

test("data gets escapes, and keeps its value", () => {
  const text = "“\\é🙂\u2028”";
  const block = changed(`<script type="application/json" data-part>${JSON.stringify(text)}</script>`);
  expect(block).toMatch(/^[ -~]*$/);
  expect(JSON.parse(block.replace(/<[^>]*>/g, ""))).toBe(text);
});

test("scripts, styles and characters without a reference stay as they are", () => {
  const markup = '<script>say("é")</script><style>a::after{content:"⊕"}</style><p>\u0085</p>';
  expect(changed(markup)).toBe(markup);
});

test("a page in another alphabet does not grow", () => {
  const greek = `<p>${"κείμενο ".repeat(100)}</p>`;
  expect(inAscii(greek)).toBe(greek);
});
