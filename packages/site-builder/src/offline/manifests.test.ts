import { existsSync } from "node:fs";
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { sourceModules } from "@lightcone/cells/root-module";
import { expect, onTestFinished, test } from "vitest";
import { filesOf, type Manifest, manifestIn } from "../service-worker/manifest.ts";
import { prepareOffline } from "./manifests.ts";
import { hashOf } from "../cell-modules/module-index.ts";

const entry = (name: string, more: object = {}) => ({
  code: `doors/${name}.js?c0de`,
  sources: `doors/${name}.json?5005`,
  needs: [],
  ...more,
});
const unnamed = [
  "lightcone/diagrams/opponent",
  ...sourceModules.filter((home) => home !== "lightcone/simulation"), // the sandbox has this one
];
const indexWith = (more: object) =>
  JSON.stringify({
    exports: "doors/exports.json?e0",
    entryPoints: {
      "lightcone/raft": entry("raft", { needs: ["lightcone/log"] }),
      "lightcone/log": entry("log"),
      "lightcone/paxos": entry("paxos"),
      ...more,
    },
  });
const index = indexWith({});
const compiled = {
  "_next/static/chunks/page.js":
    'load(["static/chunks/run.js"]); load(["static/chunks/monaco.js","static/chunks/shared.js"])',
  "_next/static/chunks/run.js": 'load(["static/chunks/shared.js"]); load(["static/chunks/saving.js"])',
  "_next/static/chunks/saving.js": 'className: "lc-saving"',
  "_next/static/chunks/shared.js": "",
  "_next/static/chunks/captions.js": 'load(["static/chunks/katex.js"])',
  "_next/static/chunks/katex.js": "KaTeX parse error",
  "_next/static/chunks/monaco.js": 'MonacoEnvironment = worker("static/media/typescript-worker.1.js")',
  "_next/static/media/typescript-worker.1.js": "",
  "_next/static/chunks/old-browsers.js": "",
  "_next/static/chunks/style.css":
    "url(../media/text.woff2) url(../media/KaTeX_Main.woff2) url(../media/KaTeX_Main.ttf)",
  "generated/service-worker.js": "",
  "generated/sandbox/index.html": "sandbox",
  "generated/doors.json": index,
  "generated/doors/exports.json": "",
  ...Object.fromEntries(
    ["raft", "log", "paxos"].flatMap((name) =>
      ["js", "json"].map((ending) => [`generated/doors/${name}.${ending}`, ""]),
    ),
  ),
};
const sandbox = `generated/sandbox/index.${hashOf("sandbox")}.html`;
const files = new Map(
  Object.entries({
    "/search.json": "[]",
    "/lessons/raft/log.svg": "log",
    "/lessons/paxos/ballot.svg": "ballot",
    "/assets/dial.css": "url(font.woff2)",
    "/assets/font.woff2": "",
    "/assets/unused.js": "",
  }).map(([path, text]) => [path, async () => Buffer.from(text)]),
);

/** Exports one page with this body under /course. */
async function exported(path: string, body: string, changed: Record<string, string> = {}, page = {}) {
  const out = await mkdtemp(join(tmpdir(), "offline-"));
  onTestFinished(() => rm(out, { recursive: true }));
  for (const [file, text] of Object.entries({ ...compiled, ...changed })) {
    await mkdir(dirname(join(out, file)), { recursive: true });
    await writeFile(join(out, file), text);
  }
  const head = `<link rel="stylesheet" href="/_next/static/chunks/style.css"/><script src="/_next/static/chunks/page.js"></script>
    <script src="/_next/static/chunks/old-browsers.js" noModule=""></script>`;
  const forOffline = await prepareOffline(out, "/course");
  const html = await forOffline({ html: `<head>${head}</head>${body}`, path, position: 3, files, ...page });
  const read = (file: string) => readFile(join(out, file), "utf8");
  return { out, html, read, manifest: JSON.parse(await read(manifestIn(html)!)) as Manifest };
}

const lesson = `<h1>Raft &amp; <em>logs</em></h1><link href="/course/assets/dial.css"/>${sandbox} import "lightcone/raft"`;

test("a lesson needs each file of Mermaid that it names", async () => {
  const scripts = ["mermaid.1.js", "mermaid-math.2.js"].map((name) => `_next/static/media/${name}`);
  const { manifest } = await exported("/lessons/raft/", `${lesson} ${scripts.join(" ")}`);
  expect(manifest.needed).toEqual(expect.arrayContaining(scripts));
});

test("a lesson needs its lazy scripts, its pictures, the sandbox and its modules, but neither Monaco nor the tools of authors", async () => {
  const { manifest } = await exported("/lessons/raft/", lesson);
  expect(manifest).toMatchObject({
    lesson: { title: "Raft &amp; logs", place: 3 },
    needed: [
      manifest.offlinePage,
      ...["page.js", "run.js", "shared.js", "style.css"].map((name) => `_next/static/chunks/${name}`),
      "_next/static/media/text.woff2",
      sandbox,
      `generated/doors.${hashOf(index)}.json`,
      "generated/doors/raft.c0de.js",
      `lessons/raft/log.svg?${hashOf("log")}`,
      "assets/dial.css",
      "assets/font.woff2",
    ],
    extras: [
      ...["exports.e0.json", "raft.5005.json", "log.5005.json", "log.c0de.js", "paxos.c0de.js"].map(
        (name) => `generated/doors/${name}`,
      ),
      `search.json?${hashOf("[]")}`,
    ],
    editor: ["_next/static/chunks/monaco.js", "_next/static/media/typescript-worker.1.js"],
    onUse: ["generated/doors/paxos.5005.json", "_next/static/media/KaTeX_Main.woff2"],
  });
});

test("video and sound are in no list, and are not even read", async () => {
  const played = ["talk.mp4", "TALK.MOV", "bell.opus", "no-ending"].map((name) => `/lessons/raft/${name}`);
  const unread = played.map((path) => [path, () => Promise.reject(new Error(`${path} was read.`))]);
  const body = `${lesson}<video src="/course/lessons/raft/no-ending#t=5"></video>`;
  const { manifest } = await exported("/lessons/raft/", body, {}, { files: new Map([...files, ...unread]) });
  expect(filesOf(manifest).filter((path) => path.startsWith("lessons/"))).toEqual([
    `lessons/raft/log.svg?${hashOf("log")}`,
  ]);
});

test("a lesson needs the opponent and the modules behind `lightcone`, which no cell names", async () => {
  const modules = unnamed.map((name, place) => [name, { code: `${place}.js`, sources: "", needs: [] }]);
  const { manifest } = await exported("/lessons/raft/", lesson, {
    "generated/doors.json": indexWith(Object.fromEntries(modules)),
  });
  expect(manifest.needed).toEqual(expect.arrayContaining(unnamed.map((_, place) => `generated/${place}.js`)));
});

test("the index of the modules names the renamed files, and the worker is at the top of the site", async () => {
  const { out, html, read, manifest } = await exported("/lessons/raft/", lesson);
  const generated = filesOf(manifest).filter((path) => path.startsWith("generated/"));
  expect(generated.filter((path) => existsSync(join(out, path)))).toHaveLength(9);
  const { entryPoints } = JSON.parse(await read(`generated/doors.${hashOf(index)}.json`));
  expect(entryPoints["lightcone/raft"].code).toBe("doors/raft.c0de.js");
  expect(html).toContain('data-worker="/course/service-worker.js"');
  expect(existsSync(join(out, "service-worker.js"))).toBe(true);
  expect(await read(manifest.offlinePage)).toContain('href="/course/_next/static/chunks/style.css"');
});

test("an export has the sandbox and the index of the modules only under the names that pages use", async () => {
  const { out, read } = await exported("/lessons/raft/", lesson);
  expect(await read(sandbox)).toBe("sandbox");
  const plain = ["generated/sandbox/index.html", "generated/doors.json"];
  expect(plain.filter((path) => existsSync(join(out, path)))).toEqual([]);
});

test("a page with a formula and without cells needs the fonts of formulas, but no sandbox", async () => {
  const { manifest } = await exported("/glossary/", '<h1>Glossary</h1><span class="katex"></span>');
  expect(manifest.lesson).toBeNull();
  expect(manifest.needed).toContain("_next/static/media/KaTeX_Main.woff2");
  expect(filesOf(manifest).join()).not.toContain("generated/");
});

test("only a page with a computed formula, and the notebook, store KaTeX before they use it", async () => {
  const script = '<script src="/_next/static/chunks/captions.js"></script>';
  const needsKatex = async (path: string, body: string) =>
    (await exported(path, script + body)).manifest.needed.includes("_next/static/chunks/katex.js");
  expect(await needsKatex("/lessons/raft/", '<span class="katex"></span>')).toBe(false);
  expect(await needsKatex("/lessons/raft/", '<span class="lc-formula"></span>')).toBe(true);
  expect(await needsKatex("/notebook/", "")).toBe(true);
});

test("the old address of a lesson names the new one, and is not listed as a lesson", async () => {
  const body = '<meta http-equiv="refresh" content="0; url=/course/lessons/raft/"/><h1>Moved</h1>';
  const { manifest } = await exported("/lessons/old/", body);
  expect(manifest).toMatchObject({ lesson: null, movedTo: "lessons/raft/" });
});

test("a page does not wait for a file that has a hash of its sources", async () => {
  const slow = new Map([["/docs/names.json", () => Promise.reject(new Error("It was rendered."))]]);
  async function extrasWith(hash: string) {
    const page = { files: slow, sourceHashes: { "/docs/names.json": hash } };
    return (await exported("/map/", "", {}, page)).manifest.extras;
  }
  const first = await extrasWith("a");
  expect(first).toEqual([expect.stringMatching(/^docs\/names\.json\?\w+$/)]);
  expect(await extrasWith("b")).not.toEqual(first);
});
