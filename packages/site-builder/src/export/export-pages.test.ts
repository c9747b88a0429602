import { mkdtemp, readdir, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { openPages } from "./export-pages.ts";
import { headersFor } from "./headers.ts";
import { inlineScripts, scriptHash } from "../html/policy.ts";

const html = (script: string) =>
  `<html><head><meta charSet="utf-8"/></head><body><script>${script}</script>` +
  `<script src="/_next/static/chunks/a.js" async=""></script><script>self.__next_f.push([1,""])</script></body></html>`;

/** A site that answers from a list, and with its 404 page for anything else. */
function siteOf(answers: Record<string, string>) {
  const render = async (path: string) => {
    const text = answers[path] ?? html("missing()");
    return { status: path in answers ? 200 : 404, type: "", location: null, body: Buffer.from(text) };
  };
  return { render, close: async () => {} };
}

async function exportPages(...given: Parameters<typeof openPages>) {
  const site = await openPages(...given);
  await site.writeAll();
  return site;
}

async function folder() {
  const dir = await mkdtemp(join(tmpdir(), "export-"));
  onTestFinished(() => rm(dir, { recursive: true }));
  return dir;
}

test("every page is saved with the policy for its own scripts, in the page and in the headers", async () => {
  const out = await folder();
  const pages = JSON.stringify({ pages: ["/", "/lessons/a/"], files: ["/cards/a.png"] });
  const answers = { "/": html("home()"), "/lessons/a/": html("a()"), "/cards/a.png": "card" };
  const site = await exportPages(siteOf({ ...answers, "/pages.json": pages }), out, "/course");
  const rules = site.rules();
  for (const [file, address, script] of [
    ["index.html", "/course/", "home()"],
    ["lessons/a/index.html", "/course/lessons/a/", "a()"],
    ["404.html", "/course/404.html", "missing()"],
  ] as const) {
    const page = await readFile(join(out, file), "utf8");
    const policy = /http-equiv="Content-Security-Policy" content="([^"]*)"/.exec(page)?.[1];
    expect(policy).toContain(scriptHash(script));
    expect(inlineScripts(page)).toContain(script);
    expect(page).toContain('src="/course/_next/static/chunks/a.js"');
    const sent = Object.fromEntries(headersFor(rules, address))["Content-Security-Policy"];
    expect(sent).toBe(`${policy}; frame-ancestors 'none'`);
  }
  expect(await readFile(join(out, "cards/a.png"), "utf8")).toBe("card");
  expect((await readdir(out, { recursive: true })).filter((file) => file.endsWith(".html"))).toHaveLength(3);
});

test("an embed page does not store the course for offline use", async () => {
  const out = await folder();
  const answers = { "/lessons/a/": html("a()"), "/embed/a/cell/": html("cell()") };
  const pages = JSON.stringify({ pages: Object.keys(answers), files: [] });
  const stored: string[] = [];
  await exportPages(siteOf({ ...answers, "/pages.json": pages }), out, "", async (page) => {
    stored.push(page.path);
    return page.html;
  });
  expect(stored).toEqual(["/lessons/a/"]);
  expect(await readFile(join(out, "embed/a/cell/index.html"), "utf8")).toContain(scriptHash("cell()"));
});

test("a course with problems is not exported, and all of them are reported", async () => {
  const problem = "The content has 2 problems:\ncontent/a.mdx:3:1 one\ncontent/b.mdx:4:1 another";
  const site = siteOf({ "/pages.json": JSON.stringify({ problem }) });
  await expect(exportPages(site, await folder(), "")).rejects.toThrow(problem);
});

test("a single page is rendered once, and again after a failure", async () => {
  const out = await folder();
  const renderer = siteOf({ "/pages.json": JSON.stringify({ pages: ["/", "/a/"], files: ["/a.png"] }) });
  const site = await openPages(renderer, out, "");
  const render = vi.spyOn(renderer, "render").mockRejectedValueOnce(new Error("a mistake"));
  await expect(site.write("a/index.html")).rejects.toThrow("a mistake");
  await Promise.all(["a/index.html", "a/index.html", "unknown/index.html"].map(site.write));
  expect(render.mock.calls).toEqual([["/a/"], ["/a/"]]);
  expect(await readFile(join(out, "a/index.html"), "utf8")).toContain("Content-Security-Policy");
});
