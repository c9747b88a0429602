import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { exportPages, htmlFiles } from "./export-pages.mjs";
import { headersFor, parseHeaders } from "./headers.mjs";
import { inlineScripts, scriptHash } from "../html/policy.mjs";

const html = (script: string) =>
  `<html><head><meta charSet="utf-8"/></head><body><script>${script}</script>` +
  `<script src="/_next/static/chunks/a.js" async=""></script></body></html>`;

/** A site that answers from a list, and with its 404 page for anything else. */
function siteOf(answers: Record<string, string>) {
  const render = async (path: string) => {
    const text = answers[path] ?? html("missing()");
    return { status: path in answers ? 200 : 404, type: "", location: null, body: Buffer.from(text) };
  };
  return { render, close: async () => {} };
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
  await exportPages(siteOf({ ...answers, "/pages.json": pages }), out, "/course");
  const rules = parseHeaders(await readFile(join(out, "_headers"), "utf8"));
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
  expect(await htmlFiles(out)).toHaveLength(3);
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

test("a course with problems is not exported, and all of them are said", async () => {
  const problem = "The content has 2 problems:\ncontent/a.mdx:3:1 one\ncontent/b.mdx:4:1 another";
  const site = siteOf({ "/pages.json": JSON.stringify({ problem }) });
  await expect(exportPages(site, await folder(), "")).rejects.toThrow(problem);
});
