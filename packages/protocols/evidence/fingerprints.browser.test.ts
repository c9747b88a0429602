import { covered } from "@lightcone/config/covered";
import { inChromium } from "@lightcone/config/in-chromium";
import { expect, it } from "vitest";

const seeds = 20;

it("D1 fingerprints in Chromium equal those in Node", { tags: "deep" }, async () => {
  // A quick run skips this test, and should not load every protocol for it.
  const { default: fingerprintsOf } = await import("./fingerprints.ts");
  const inNode = fingerprintsOf(seeds);
  expect(await inChromium(new URL("./fingerprints.ts", import.meta.url), seeds)).toEqual(inNode);
  covered({ seeds: Object.values(inNode).flatMap(Object.values).flat().length });
});
