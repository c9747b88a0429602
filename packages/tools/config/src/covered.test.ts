import { beforeAll, describe, expect, test, vi } from "vitest";
import { covered, deep } from "./covered.ts";

test("deep() follows LIGHTCONE_DEEP", () => {
  vi.stubEnv("LIGHTCONE_DEEP", "");
  expect(deep(20, 1000)).toBe(20);
  vi.stubEnv("LIGHTCONE_DEEP", "1");
  expect(deep(20, 1000)).toBe(1000);
  vi.unstubAllEnvs();
});

describe("covered() outside a test", () => {
  let thrown;
  beforeAll(() => {
    try {
      covered({ seeds: 1 });
    } catch (error) {
      thrown = error;
    }
  });
  test("throws", () => {
    expect(String(thrown)).toContain("covered() was called outside a test");
  });
});
