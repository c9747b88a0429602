import { expect, test } from "vitest";
import { withShortScripts } from "./short-scripts.mjs";

test("only the scripts that run in the head become shorter", () => {
  const long = '<script data-a="b">{ const result = read(); say(result, result); }</script>';
  const rules = '<script type="speculationrules">{ "prerender": [] }</script><script src="/a.js"></script>';
  const page = withShortScripts(`<head>${long}${rules}</head><body>${long}</body>`);
  expect(page).toMatch(/^<head><script data-a="b">\{const (\w)=read\(\);say\(\1,\1\)\}<\/script>/);
  expect(page.endsWith(`${rules}</head><body>${long}</body>`)).toBe(true);
});
