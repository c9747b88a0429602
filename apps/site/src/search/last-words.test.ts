import { afterEach, expect, test, vi } from "vitest";
import { readLastWords, rememberWords } from "./last-words.ts";

afterEach(() => vi.unstubAllGlobals());

const visit = (pathname: string) => vi.stubGlobal("location", { pathname });

test("only the page on which the reader has searched has the words", () => {
  const stored = new Map<string, string>();
  vi.stubGlobal("sessionStorage", { getItem: stored.get.bind(stored), setItem: stored.set.bind(stored) });
  visit("/");
  rememberWords("split brain");
  visit("/lessons/raft/");
  expect(readLastWords()).toBe("");
  visit("/");
  expect(readLastWords()).toBe("split brain");
});

test("without storage, the search starts empty", () => {
  vi.stubGlobal("sessionStorage", null);
  visit("/");
  rememberWords("split brain");
  expect(readLastWords()).toBe("");
});
