import { expect, test } from "./fixtures.ts";

test("a notebook has the same fingerprint in every engine, and so has its link", async ({ tab }) => {
  await tab.open("notebook/#my/template/protocol");
  await tab.run("run");
  await tab.text(".lc-fingerprint code").toBe("bc34ecf8fb8722cc");
  await tab.click([".lc-notebook-head button", "Share"]);
  await tab.count("dialog[open] input").toBe(1);
  const link = await tab.driver.evaluate(
    () => document.querySelector<HTMLInputElement>("dialog[open] input")!.value,
  );
  expect(link).toContain("/notebook/#v1.");

  await tab.open(); // another page, because a driver waits for a load that a new fragment does not cause
  await tab.open(link);
  await tab.text(".lc-own-notebook .lc-notice").toContain("Somebody else wrote this notebook");
  await tab.run("run");
  await tab.text(".lc-comparison-same").toBe("This execution is identical to the shared one.");
});
