import { readdirSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { expect, test } from "vitest";
import { fileOf, names } from "./names.ts";
import { root } from "./workspace.ts";

const made = names.map(fileOf);

const filesIn = (folder: string, pattern: RegExp): string[] =>
  readdirSync(join(root, folder))
    .filter((file) => pattern.test(file))
    .map((file) => `${folder}/${file}`);

function picturesIn(page: string): string[] {
  const withoutCode = readFileSync(join(root, page), "utf8").replace(/(`+)[^]*?\1/g, "");
  return [...withoutCode.matchAll(/!\[[^\]]+\]\(([^)\s]+)/g)].map(([, path]) =>
    posix.join(page, "..", path!),
  );
}

test("the files are the pictures that the target `pictures` makes", () => {
  const files = [...filesIn("docs/pictures", /^[^.]/), ...filesIn("docs", /\.gif$/)];
  expect(new Set(files)).toEqual(new Set(made));
});

test("the guides and the README show each of these pictures, and no other", () => {
  const shown = ["README.md", ...filesIn("docs", /\.md$/)].flatMap(picturesIn);
  expect(new Set(shown)).toEqual(new Set(made));
});
