import { expect, test } from "vitest";
import { deadLinks } from "./dead-links.ts";

test("a link is dead if the site lacks its page, its anchor or its picture", async () => {
  const links = ["#here", "#gone", "../b/#there", "/docs/b/#here", "/docs/c/", "https://example.org/docs/c/"];
  const site = {
    "/docs/a/": `<h2 id="here">${links.map((link) => `<a class="x" href="${link}">`).join("")}<img src="/a.webp">`,
    "/docs/b/": '<h2 id="there">',
  };
  expect(await deadLinks("/docs/a/", async (path) => site[path] ?? null)).toEqual([
    "#gone",
    "/docs/b/#here",
    "/docs/c/",
    "/a.webp",
  ]);
});
