import { appendFile, mkdir, mkdtemp, readdir, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { basePathOf } from "../serve/serve.ts";
import { formatSiteHeaders, headerRules } from "./headers.ts";
import { replaceSite } from "./site-folder.ts";

let course: string;
let out: string;
beforeEach(async () => {
  course = await mkdtemp(join(tmpdir(), "site "));
  out = join(course, "out");
});
afterEach(() => rm(course, { recursive: true }));

async function write(folder: string, paths: string[], text = "own") {
  for (const path of paths) {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), text);
  }
}
const read = (path: string) => readFile(join(out, path), "utf8").catch(() => null);
const build = (...paths: string[]) =>
  replaceSite({ out, course }, async (staging) => {
    await write(staging, ["robots.txt", "lessons/a/index.html", ...paths], "built");
    return headerRules([], "/course");
  });

const forHost = [".well-known/security.txt", "CNAME", "_redirects", "google12.html", "lessons/.htaccess"];

test("every build copies the course's files for the host, which replace its own", async () => {
  await write(join(course, "host-files"), [...forHost, "404.html", ".git/config", ".DS_Store"]);
  for (let builds = 0; builds < 2; builds++) {
    expect(await build("404.html", "404.html.gz")).toEqual([]);
    for (const path of [...forHost, "404.html"]) expect(await read(path)).toBe("own");
    for (const path of ["404.html.gz", ".git/config", ".DS_Store"]) expect(await read(path)).toBeNull();
  }
});

test("files that were removed from host-files/ leave the site, and added ones stay", async () => {
  await write(join(course, "host-files"), forHost);
  await build();
  expect(await read("_headers")).not.toContain("google12");
  await rm(join(course, "host-files"), { recursive: true });
  await write(out, ["added.txt"]);
  expect(await build()).toEqual([expect.stringContaining("kept added.txt, which")]);
  for (const path of forHost) expect(await read(path)).toBeNull();
  expect(await readdir(out)).not.toContain(".well-known");
});

test("files that were added to the site stay and are named, but stale pages go", async () => {
  const stale = ["lessons/b/index.html", "lessons/.attachments/key.png", "search.json.br", "sitemap.xml"];
  await build(...stale);
  await write(out, [...forHost, ".DS_Store"]);
  expect(await build()).toEqual([expect.stringContaining(`kept ${forHost.join(", ")}, which`)]);
  for (const path of forHost) expect(await read(path)).toBe("own");
  for (const path of stale) expect(await read(path)).toBeNull();
  expect((await readdir(join(out, "lessons"))).sort()).toEqual([".htaccess", "a"]);
});

test("a build names the edits, folders and history that it removes", async () => {
  await build();
  await write(out, ["robots.txt", "slides/1.pdf", ".git/HEAD"]);
  await appendFile(join(out, "_headers"), "/*\n  X-Robots-Tag: noindex\n");
  expect(await build()).toEqual(
    ["host-files/_headers", "host-files/robots.txt", "removed slides/", "removed the site's .git"].map(
      (words) => expect.stringContaining(words),
    ),
  );
  expect(await build()).toEqual([]);
});

test("the author's headers follow ours, in any syntax, and count toward the limit of rules", async () => {
  await write(course, ["host-files/_headers"], "\uFEFF/*\r\n  ! Link\r\n");
  await build();
  expect(await read("_headers")).toMatch(/nosniff.*\n\/\*\n {2}! Link\n$/s);
  expect(basePathOf(out)).toBe("/course");
  const pages = Array.from({ length: 98 }, (_, i) => ({ address: `/${i}/`, policy: "p" }));
  expect(formatSiteHeaders(headerRules(pages, ""), "/a\n  A: b\n").match(/^\//gm)).toHaveLength(100);
});

test("a file with the name of one of the site's folders leaves the previous site as it was", async () => {
  await build("index.html");
  await write(course, ["host-files/lessons"]);
  await expect(build()).rejects.toThrow("host-files/lessons cannot be copied");
  expect(await read("index.html")).toBe("built");
});

test("a build neither clears nor publishes the target of a symbolic link", { tags: "posix" }, async () => {
  await write(course, ["private/solution.ts", "host-files/CNAME"]);
  await build();
  await symlink(join(course, "private"), join(out, "lessons/link"));
  await build();
  expect(await readdir(join(course, "private"))).toEqual(["solution.ts"]);
  await symlink(join(course, "private"), join(course, "host-files/link"));
  await expect(build()).rejects.toThrow("host-files/link is a symbolic link");
});

test("a build says where misplaced files for the host belong", async () => {
  await write(course, [
    "CNAME",
    "public/_redirects",
    "public/notes.txt",
    ".htaccess",
    "host-files/.htaccess",
  ]);
  expect(await build()).toEqual([
    "warning: the build does not copy CNAME. To publish it, move it into host-files/.",
    expect.stringContaining("public/_redirects"),
  ]);
  expect(await read("CNAME")).toBeNull();
});

test("the files of a site in public/ are not misplaced", async () => {
  out = join(course, "public");
  expect(await build()).toEqual([]);
});
