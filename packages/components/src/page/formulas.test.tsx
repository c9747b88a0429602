import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { withFormulas } from "./formulas.tsx";

test("a computed caption with prices stays a string", () => {
  expect(withFormulas("Pay $5 or $6")).toBe("Pay $5 or $6");
});

test("a computed caption is served as text, also inside its formulas and code", () => {
  expect(renderToStaticMarkup(withFormulas("<b> $<i>x$ `<u>`"))).toBe(
    '&lt;b&gt; <span class="lc-label-formula"><span class="lc-formula">$&lt;i&gt;x$</span></span> <code translate="no">&lt;u&gt;</code>',
  );
});
