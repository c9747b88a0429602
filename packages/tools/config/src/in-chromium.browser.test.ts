import { expect, test } from "vitest";
import { inChromium } from "./in-chromium.ts";

const fixture = (name: string) => new URL(`./fixtures/in-chromium/${name}`, import.meta.url);

test("evaluates a module and its imports in a page", async () => {
  expect(await inChromium(fixture("engine.ts"))).toEqual({ hasDocument: true, sum: 0.1 + 0.2 + 0.3 });
});

test("throws the module's error", async () => {
  await expect(inChromium(fixture("broken.ts"))).rejects.toThrow("thrown in the page");
});
