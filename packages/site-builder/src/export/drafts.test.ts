import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { afterEach, beforeEach, expect, test } from "vitest";
import { compressFolder } from "./compress.mjs";
import { draftPlace } from "./draft-place.mjs";
import { buildFromDraft, isExport } from "./drafts.mjs";
import { frontPage } from "../html/front-page.mjs";
import { formatHeaders, headerRules, headersFor, withinLimits } from "./headers.mjs";
import { changePage } from "../html/page-data.mjs";
import { pagePolicy, withPolicy } from "../html/policy.mjs";

let folder: string;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), "drafts "));
  await mkdir(join(folder, "node_modules"));
});
afterEach(() => rm(folder, { recursive: true }));

const script = (data: string) => `<script>self.__next_f.push(${JSON.stringify([1, data])})</script>`;

function siteAt({ basePath, origin }: typeof draftPlace) {
  const page = `<meta charset="utf-8"/><a href="${origin}${basePath}/">${script(`1:"${basePath}/"\n`)}`;
  const policy = pagePolicy(page);
  return {
    page: withPolicy(page, policy),
    headers: formatHeaders(headerRules([{ address: `${basePath}/`, policy }], basePath)),
  };
}

async function render(draft: string) {
  await mkdir(draft, { recursive: true });
  await writeFile(join(draft, "index.html"), siteAt(draftPlace).page);
  await writeFile(join(draft, "_headers"), siteAt(draftPlace).headers);
  await compressFolder(draft);
}

const origin = "https://example.org";
const build = (basePath: string, make = render) =>
  buildFromDraft({ folder, out: join(folder, "out"), basePath, origin }, make);
const read = (file: string) => readFile(join(folder, "out", file));

test("long texts in React's data get their new lengths, wherever Next has cut the data", () => {
  const data = ':HL["/old"]\na:T8,é\n/old/b:"1:T2,/old"\n';
  for (let cut = 0; cut <= data.length; cut++)
    expect(
      changePage(`/old${script(data.slice(0, cut))}<p>${script(data.slice(cut))}`, (text) =>
        text.replaceAll("/old", "/course"),
      ),
    ).toBe(`/course<p>${script(':HL["/course"]\na:Tb,é\n/course/b:"1:T2,/course"\n')}`);
});

test("a site moves without being rendered, and equals one that was rendered for its new place", async () => {
  expect(await build("")).toBe("rendered");
  for (const basePath of ["/a/$$b", ""]) {
    expect(await build(basePath, () => expect.unreachable())).toBe("rewritten");
    const { page, headers } = siteAt({ basePath, origin });
    expect(String(await read("index.html"))).toBe(page);
    expect(String(gunzipSync(await read("index.html.gz")))).toBe(page);
    expect(String(await read("_headers"))).toContain(headers);
  }
});

test("a changed course, new packages and a second build for the same place are rendered", async () => {
  await build("");
  expect(await build("")).toBe("rendered");
  await writeFile(join(folder, "lesson.mdx"), "new");
  expect(await build("/a")).toBe("rendered");
  await writeFile(join(folder, "node_modules/.package-lock.json"), "{}");
  expect(await build("/b")).toBe("rendered");
});

test("a failed build leaves the last site in place, and no draft", async () => {
  await build("");
  await expect(build("", () => Promise.reject(new Error("a mistake")))).rejects.toThrow("a mistake");
  expect([isExport(join(folder, "out")), isExport(folder)]).toEqual([true, false]);
  expect(await build("/a")).toBe("rendered");
});

test.each(["", "/lessons/one"])(
  "300 lessons at '%s' need few rules, and only the sandbox may be framed",
  (base) => {
    const paths = ["/", ...Array.from({ length: 300 }, (_, i) => `/lessons/l${i}/`)];
    const rules = withinLimits(
      headerRules(
        paths.map((path) => ({ address: base + path, policy: "p" })),
        base,
      ),
    );
    const policiesAt = (path: string) =>
      headersFor(rules, base + path).filter(([, value]) => value.includes("frame-ancestors")).length;
    expect(rules).toHaveLength(4);
    expect(["/", "/lessons/l299/", "/generated/sandbox.html"].map(policiesAt)).toEqual([1, 1, 0]);
  },
);

test("titles stay text on the front page", () => {
  const course = { title: "<b>", description: "<b>", opening: null, parts: [], paths: [] };
  const { html } = frontPage({ title: '"><b>', courses: [{ name: "a", course }] }, "", "/school");
  expect(html).toContain('<a href="/school/a/">&#60;b&#62;</a>');
  expect(html).not.toContain("<b>");
});

test("only an unchanged file gets the compressed copies of an earlier build", async () => {
  await mkdir(join(folder, "out"));
  for (const [name, text] of Object.entries({ "same.js": "old", "changed.js": "new" })) {
    for (const ending of ["", ".br", ".gz"]) await writeFile(join(folder, name + ending), "old");
    await writeFile(join(folder, "out", name), text);
  }
  await compressFolder(join(folder, "out"), [folder]);
  expect([await read("same.js.gz"), gunzipSync(await read("changed.js.gz"))].map(String)).toEqual([
    "old",
    "new",
  ]);
});
