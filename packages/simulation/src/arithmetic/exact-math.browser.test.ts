import { inChromium } from "@lightcone/config/in-chromium";
import { expect, it } from "vitest";
import digests from "./fixtures/digests.ts";

it("D4 Chromium computes the same bits as Node", async () => {
  expect(await inChromium(new URL("./fixtures/digests.ts", import.meta.url))).toEqual(digests);
});
