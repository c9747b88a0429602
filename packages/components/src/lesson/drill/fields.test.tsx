import type { DrillVariant } from "@lightcone/diagrams/drill";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { Fields } from "./fields.tsx";

test.each([
  ["Deficit $d$", null, "Deficit d"],
  ["Clock of `b1` after \\(t\\)", "ms", "Clock of b1 after t (ms)"],
  ["From $5 to \\$6", null, "From $5 to $6"],
])("the name of the field %j has no marks", (label, unit, name) => {
  const fields = [{ name: "d", kind: "number", label, unit, options: [] }];
  const variant = { picture: null, fields } as unknown as DrillVariant;
  const html = renderToStaticMarkup(
    <Fields variant={variant} answer={{}} markOf={() => undefined} isDisabled={false} onChange={() => {}} />,
  );
  expect(html).toContain(`aria-label="${name}"`);
});
