import { afterEach, expect, test, vi } from "vitest";
import { defaultLinks, inRepository } from "./this-repository.ts";

afterEach(() => void vi.unstubAllEnvs());

test("without an address, there are no links", () => {
  vi.stubEnv("LIGHTCONE_REPOSITORY", "");
  expect(inRepository("LICENSE")).toBeNull();
  expect(defaultLinks({ builtIn: true })).toEqual({});
});

test("with an address, files and the built-in course link to it, but other courses do not", () => {
  vi.stubEnv("LIGHTCONE_REPOSITORY", "https://example.org/a");
  expect(inRepository("LICENSE")).toBe("https://example.org/a/blob/HEAD/LICENSE");
  expect(defaultLinks({ builtIn: true }).reportUrl).toContain("https://example.org/a/issues/new?");
  expect(defaultLinks({})).toEqual({});
});
