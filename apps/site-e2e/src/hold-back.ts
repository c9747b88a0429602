import type { Page } from "@playwright/test";

/** Holds back the script that contains a word, until the test lets it arrive or fail. */
export async function holdBack(page: Page, word: string) {
  let decide: (arrives: boolean) => void;
  const decision = new Promise<boolean>((resolve) => (decide = resolve));
  await page.route("**/_next/static/chunks/*.js", async (route) => {
    const response = await route.fetch();
    if ((await response.text()).includes(word) && !(await decision)) return route.abort();
    return route.fulfill({ response });
  });
  return { release: () => decide(true), fail: () => decide(false) };
}
