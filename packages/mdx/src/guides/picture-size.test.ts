import { expect, test } from "vitest";
import { pictureSize } from "./picture-size.ts";

test.each([
  ["PNG", "89504e470d0a1a0a0000000d494844520000012c000000110802000000e8"],
  ["GIF", "4749463839612c0111008000004c6971ff000021f90405000000002c0000"],
  ["lossy WebP", "52494646620000005745425056503820560000003005009d012a2c011100"],
  ["lossless WebP", "5249464622000000574542505650384c150000002f2b0104000710fd8ffe"],
  ["extended WebP", "524946468c00000057454250565038580a000000100000002b0100100000"],
])("the header of a %s file gives its size, unless it is damaged", (_, hex) => {
  const header = Buffer.from(hex, "hex");
  expect(pictureSize(header)).toEqual({ width: 300, height: 17 });
  expect(pictureSize(header.subarray(0, 20))).toBeNull();
  expect(pictureSize(header.toReversed())).toBeNull();
});
