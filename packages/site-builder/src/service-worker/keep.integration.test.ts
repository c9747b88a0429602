import { fileURLToPath } from "node:url";
import { runInNewContext } from "node:vm";
import { build } from "esbuild";
import { expect, test } from "vitest";
import type * as Keep from "./keep.ts";
import type { Manifest, Visit } from "./manifest.ts";
import type { Tab } from "./worker.ts";

const home = "https://course.example/";

// The worker reads global variables, so each browser runs the bundle in a context of its own.
const { outputFiles } = await build({
  entryPoints: [fileURLToPath(new URL("keep.ts", import.meta.url))],
  bundle: true,
  write: false,
  globalName: "bundle",
});

const builtIns = { AbortController, Headers, Response, TextDecoder, URL, setTimeout, clearTimeout };

const manifestPath = (page: string, version: string) => `${page}${version}.json`;
const neededBy = (page: string, version: string) => [`shared-${version}.js`, `${page}${version}.js`];

/** The files of a host with the pages `a/`, `b/` and `notebook/`. */
const exportOf = (version: string) =>
  new Map(
    ["a/", "b/", "notebook/"].flatMap((page): [string, string][] => {
      const needed = neededBy(page, version);
      const extras = [`search-${version}.extra`, `${page}${version}.extra`];
      const manifest: Manifest = {
        version,
        needed,
        lesson: null,
        movedTo: null,
        offlinePage: "",
        extras,
        editor: [],
        onUse: [],
      };
      return [
        [page, `<script data-offline="${manifestPath(page, version)}">`],
        [manifestPath(page, version), JSON.stringify(manifest)],
        ...[...needed, ...extras].map((path): [string, string] => [path, "code"]),
      ];
    }),
  );

/** A host and a browser's caches in memory. A step is a request or an access to a cache, and one step can fail. */
function openBrowser() {
  type Entry = { readonly text: string; readonly headers: Headers };
  const stores = {
    files: new Map<string, Entry>(),
    pages: new Map<string, Entry>(),
    tabs: new Map<string, Entry>(),
  };
  const state = {
    host: exportOf("1") as Map<string, string> | null,
    tabs: [] as Tab[],
    stepsToFailure: Infinity,
  };
  const pathOf = (url: string) => url.slice(home.length);
  const storeOf = (name: string) => stores[name.split(" ")[1] as keyof typeof stores];
  const step = async <Value>(act: () => Value) => {
    await Promise.resolve();
    if (state.stepsToFailure-- === 0) throw new Error("This step fails.");
    return act();
  };
  const clients = { matchAll: () => step(() => state.tabs) };
  const fetch = (url: string) =>
    step(() => {
      if (state.host === null) throw new TypeError("The host cannot be reached.");
      const text = state.host.get(pathOf(url));
      return new Response(text, { status: text === undefined ? 404 : 200 });
    });
  const caches = {
    match: (url: string, { cacheName }: { cacheName: string }) =>
      step(() => {
        const entry = storeOf(cacheName).get(pathOf(url));
        return entry && new Response(entry.text, { headers: entry.headers });
      }),
    open: (name: string) =>
      step(() => ({
        keys: () => step(() => [...storeOf(name).keys()].map((path) => ({ url: home + path }))),
        delete: (url: string) => step(() => storeOf(name).delete(pathOf(url))),
        async put(url: string, response: Response) {
          const entry = { text: await response.text(), headers: response.headers };
          await step(() => storeOf(name).set(pathOf(url), entry));
        },
      })),
  };
  const globals = { registration: { scope: home }, clients, fetch, caches, ...builtIns };
  const { keepVisit } = runInNewContext(`${outputFiles[0]!.text}; bundle`, globals) as typeof Keep;
  return {
    state,
    stores,
    /** Opens a page in the only tab, and returns whether the worker reports it as stored. */
    visit(page: string, version: string, more: Partial<Visit> = {}) {
      const tab = { id: `tab-${page}${version}`, url: home + page, frameType: "top-level" };
      state.tabs = [tab];
      const manifest = manifestPath(page, version);
      return keepVisit(tab, {
        manifest,
        loaded: [],
        savesData: false,
        hasGesture: false,
        isControlled: true,
        ...more,
      });
    },
    storedExtras: () => [...stores.files.keys()].filter((path) => path.endsWith(".extra")).sort(),
    /** The files that a stored page needs and the cache does not have. */
    missingFiles: () =>
      [...stores.pages].flatMap(([page, { text }]) => {
        const version = /(\d+)\.json/.exec(text)![1]!;
        return [manifestPath(page, version), ...neededBy(page, version)].filter(
          (path) => !stores.files.has(path),
        );
      }),
  };
}

async function withBothPages() {
  const browser = openBrowser();
  expect([await browser.visit("a/", "1"), await browser.visit("b/", "1")]).toEqual([true, true]);
  return browser;
}

test("a visit after a new version updates both pages and removes the old files", async () => {
  const { state, stores, visit } = await withBothPages();
  state.host = exportOf("2");
  expect(await visit("b/", "2")).toBe(true);
  expect([...stores.files.keys()].sort()).toEqual([
    "a/2.js",
    "a/2.json",
    "b/2.js",
    "b/2.json",
    "shared-2.js",
  ]);
});

test("the extras of all stored pages wait for a gesture, and a new version replaces them without one", async () => {
  const { state, visit, storedExtras } = await withBothPages();
  expect(storedExtras()).toEqual([]);
  await visit("b/", "1", { hasGesture: true, savesData: true });
  expect(storedExtras()).toEqual([]);
  await visit("b/", "1", { hasGesture: true });
  expect(storedExtras()).toEqual(["a/1.extra", "b/1.extra", "search-1.extra"]);
  state.host = exportOf("2");
  await visit("b/", "2");
  expect(storedExtras()).toEqual(["a/2.extra", "b/2.extra", "search-2.extra"]);
});

test("the notebook gets its extras without a gesture", async () => {
  const { visit, storedExtras } = openBrowser();
  await visit("notebook/", "1");
  expect(storedExtras()).toEqual(["notebook/1.extra", "search-1.extra"]);
});

test.each([
  { situation: "after a new version", host: exportOf("2"), version: "2" },
  { situation: "without a connection", host: null, version: "1" },
])(
  "both pages keep their files if any one step of a visit fails $situation",
  { tags: "deep" },
  async ({ host, version }) => {
    let failing = 0;
    for (let hasFailed = true; hasFailed; failing++) {
      const { state, stores, visit, missingFiles } = await withBothPages();
      Object.assign(state, { host, stepsToFailure: failing });
      await visit("b/", version);
      expect([...stores.pages.keys()], `step ${failing} failed`).toEqual(["a/", "b/"]);
      expect(missingFiles(), `step ${failing} failed`).toEqual([]);
      hasFailed = state.stepsToFailure < 0;
    }
    expect(failing).toBeGreaterThan(10);
  },
);

test.each([manifestPath("a/", "1"), ...neededBy("a/", "1")])(
  "a page that has lost %s is not reported as stored until the host sends the file again",
  async (lost) => {
    const { state, stores, visit, missingFiles } = await withBothPages();
    stores.files.delete(lost);
    state.host = null;
    expect(await visit("a/", "1")).toBe(false);
    state.host = exportOf("1");
    expect(await visit("a/", "1")).toBe(true);
    expect(missingFiles()).toEqual([]);
  },
);
