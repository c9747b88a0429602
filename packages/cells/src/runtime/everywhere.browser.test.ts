import { inChromium } from "@lightcone/config/in-chromium";
import { expect, test } from "vitest";

test(
  "Chromium gives the same results as Node, down to the last bit and the column of an error",
  { tags: "deep" },
  async () => {
    const { default: inNode } = await import("../../test/everywhere.ts");
    expect(await inChromium(new URL("../../test/everywhere.ts", import.meta.url))).toEqual(inNode);
  },
);
