import { expect, test } from "./course.ts";

// Chromium prepares no page while Playwright drives it, but it reports a rule that the policy forbids.
test("the browser is asked to prepare the next lesson @quick", async ({ course, page }) => {
  await course.arrive("lessons/first-run/");
  const rules = await page.locator("script[type=speculationrules]").textContent();
  const [{ where }] = JSON.parse(rules!).prerender;
  await expect(page.locator(where.selector_matches)).toHaveAttribute("href", "/lessons/system-models/");
});
