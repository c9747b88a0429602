import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { isBounded, takeRoom } from "./formula-limits.ts";
import { withFormulas } from "./formulas.tsx";

test("a computed caption with prices stays a string", () => {
  expect(withFormulas("Pay $5 or $6")).toBe("Pay $5 or $6");
});

test("a computed caption is served as text, also inside its formulas and code", () => {
  expect(renderToStaticMarkup(withFormulas("<b> $<i>x$ `<u>`"))).toBe(
    '&lt;b&gt; <span class="lc-label-formula"><span class="lc-formula">$&lt;i&gt;x$</span></span> <code translate="no">&lt;u&gt;</code>',
  );
});

test.each([
  String.raw`$\def\a#1{#1#1}\a{\a x}$`,
  String.raw`$\newcommand{\a}{xx}\a$`,
  String.raw`$\let\a=x$`,
  String.raw`$\bra@ket{}{xx}{}{}{|}$`,
  String.raw`$\begin{alignedat}{1000000}a\end{alignedat}$`,
  "$n$ ".repeat(1_000),
])("a computed caption that could hang the page stays text (%#)", (caption) => {
  expect(renderToStaticMarkup(withFormulas(caption))).toBe(caption);
});

test.each([String.raw`$\left(\deg v\right)$`, String.raw`$\begin{pmatrix}1\end{pmatrix}$`])(
  "%s is typeset in a computed caption",
  (caption) => {
    expect(renderToStaticMarkup(withFormulas(caption))).toContain("lc-formula");
  },
);

test("the captions of a page share a limit, and a formula that leaves makes room", () => {
  const taken = Array.from({ length: 41 }, () => takeRoom("x".repeat(500)));
  expect(taken.indexOf(null)).toBe(40);
  for (const giveBack of taken) giveBack?.();
  expect(takeRoom("x")).not.toBeNull();
});

test("a stranger's formula may align its lines, but its length is limited", () => {
  expect(isBounded(String.raw`\begin{aligned}a &= b \\ &= c\end{aligned}`)).toBe(true);
  expect(isBounded("x".repeat(2_001))).toBe(false);
});
