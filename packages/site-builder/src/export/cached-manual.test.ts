import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { withManualCached } from "./cached-manual.ts";

const files = [
  "server/.next/BUILD_ID",
  "docs/recorded/tour/cell.json",
  "built-in/glossary.json",
  "course/course.json",
];
const pages = ["/", "/docs/", "/docs/tour/", "/docs/search.json"];

let folder: string;
let entries: Map<string, unknown>;

async function write(file: string, text: string) {
  await mkdir(dirname(join(folder, file)), { recursive: true });
  await writeFile(join(folder, file), text);
}

/** Returns the pages that the renderer was asked for. */
async function build({ frame = "frame", sources = "sources", lesson = "/lessons/a/" } = {}) {
  const cache = {
    get: (key: unknown) => entries.get(String(key)),
    set: (key: unknown, value: unknown) => entries.set(String(key), value),
  };
  const renderer = vi.fn(async (path: string) => Buffer.from(`${frame} ${path}`));
  const parts = { pages: [...pages, lesson], files: [], sourceHashes: { "/docs/search.json": sources } };
  const compiled = {
    server: join(folder, "server"),
    guides: join(folder, "docs"),
    builtIn: join(folder, "built-in"),
  };
  const place = { compiled, course: join(folder, "course"), basePath: "", out: join(folder, "out") };
  const render = await withManualCached(cache, place)(renderer, parts);
  renderer.mockClear();
  for (const path of pages) expect(String(await render(path))).toBe(`${frame} ${path}`);
  return renderer.mock.calls.flat();
}

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), "manual-"));
  entries = new Map();
  for (const file of [...files, "out/generated/doors.1.json"]) await write(file, "first");
  await build();
});
afterEach(async () => {
  vi.unstubAllEnvs();
  await rm(folder, { recursive: true });
});

test("after an edit of a lesson, no page of the manual is rendered", async () => {
  await write("course/lesson.mdx", "A new sentence.");
  expect(await build()).toEqual(["/"]);
});

test.each([...files, "out/generated/doors.2.json"])(
  "a new %s replaces the manual in the cache",
  async (file) => {
    await write(file, "second");
    expect(await build()).toEqual(pages);
    expect(entries.size).toBe(3);
  },
);

test.each([{ frame: "other" }, { sources: "other" }, { lesson: "/lessons/docs-tour/" }])(
  "the manual is rendered again with %o",
  async (change) => expect(await build(change)).toEqual(pages),
);

test("the manual is rendered again with other variables", async () => {
  vi.stubEnv("LIGHTCONE_DOCS", "tour");
  expect(await build()).toEqual(pages);
});
