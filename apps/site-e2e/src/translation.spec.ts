/** A browser translates the page, and the reader goes on working in it. */
import { expect, test } from "./course.ts";

/** Runs in the page. Like Chrome, it joins neighboring texts and replaces each with two elements, also after later changes. */
function translate({ skipped, tag }: { skipped: string; tag: string }) {
  const observer = new MutationObserver(() => setTimeout(replaceTexts));
  function replaceTexts() {
    for (const element of document.body.querySelectorAll("*")) {
      if (element.closest(`${tag}, script, style, noscript, textarea, ${skipped}`)) continue;
      for (const node of [...element.childNodes]) {
        if (!(node instanceof Text) || !node.isConnected || node.data.trim() === "") continue;
        while (node.nextSibling instanceof Text) {
          node.appendData(node.nextSibling.data);
          node.nextSibling.remove();
        }
        const wrapper = document.createElement(tag);
        node.replaceWith(wrapper);
        // Some extensions move the text instead of copying it.
        wrapper.appendChild(document.createElement(tag)).append(tag === "bdi" ? node : node.data);
      }
    }
    observer.takeRecords();
  }
  observer.observe(document.body, { childList: true, characterData: true, subtree: true });
  replaceTexts();
}

const marked = "[translate=no]";

test.use({ isLight: true, colorScheme: "dark" });

for (const [name, skipped, tag] of [
  ["respects", marked, "font"],
  ["ignores", "svg, .lc-editor", "font"],
  ["respects", marked, "ya-tr-span"],
  ["respects", marked, "bdi"],
] as const)
  test(`cells and exercises work with a translator that ${name} the marks and uses ${tag}${tag === "ya-tr-span" ? " @quick" : ""}`, async ({
    course,
    page,
  }) => {
    await course.open();
    await course.showAll();
    const cell = course.cell("timeouts");
    await expect(cell.button("Run")).toBeEnabled();
    await page.evaluate(translate, { skipped, tag });
    await expect(page.locator(`h1 > ${tag}`)).toBeVisible();
    await cell.run();
    await cell.write('throw new Error("on purpose")');
    await cell.button("Run").click();
    await expect(cell.failure.first()).toContainText("on purpose");
    for (const factor of [7, 8]) {
      await cell.write(`6 * ${factor}`);
      await cell.run();
      await expect(cell.value).toHaveText(String(6 * factor));
    }
    await cell.button("Reset").click();

    const exercise = page.locator("#exercise-vote-once");
    await exercise.locator(".lc-run").click();
    await expect(exercise.locator(".lc-evidence").first()).toBeVisible();
    if (skipped === marked)
      expect(await page.locator(`:is(pre, code, .lc-diagram) ${tag}`).allTextContents()).toEqual([]);

    // React changes and removes single text nodes in the excerpts.
    await page.getByRole("button", { name: "Search" }).click();
    const excerpts = async (question: string) => {
      await page.locator(".search-field input").fill(question);
      await expect(page.locator(`.search-excerpt mark > ${tag}`).first()).toContainText(
        new RegExp(question.slice(0, 4), "i"),
      );
      return page.locator(".search-excerpt").first().textContent();
    };
    const first = await excerpts("network");
    await excerpts("message");
    expect(await excerpts("network")).toBe(first);
  });

test("a page that is translated before its scripts arrive recovers @quick", async ({ course, page }) => {
  await page.addInitScript(
    `if (top === self) addEventListener("DOMContentLoaded", () => (${translate})({ skipped: "${marked}", tag: "font" }))`,
  );
  await course.open();
  const cell = course.cell("timeouts");
  await cell.write("6 * 7");
  await cell.run();
  await expect(cell.value).toHaveText("42");
  await expect(page.locator(".lc-diagram:visible").first()).toBeVisible();
  await expect(page.locator("html")).toHaveAttribute("data-theme", "dark");
  // React reports that it had to render the page anew, and Chromium that it ignores the new rule for preparing the next lesson.
  const expected = /#418|speculation rule set was inserted/;
  expect(course.messages.splice(0).filter((message) => !expected.test(message))).toEqual([]);
});
