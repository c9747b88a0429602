/** The commands that serve and build this repository's course, on a small course with a module of its own. */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { Course, expect, test as base } from "./course.ts";
import { withPlainHost } from "./plain-host.ts";

const root = join(import.meta.dirname, "../../..");
const command = join(root, "apps/cli/bin/lightcone.mjs");

const files = {
  "course.json": JSON.stringify({
    title: "Quorums",
    description: "Numbers.",
    parts: [{ title: "All", summary: "All.", lessons: [{ slug: "half", path: "half/lesson.mdx" }] }],
  }),
  "half/lesson.mdx": [
    "---\ntitle: Half\nsummary: Majorities.\nobjectives: [count]\n---",
    '```ts cell id=size\nimport { majority } from "course/quorums";\nmajority(81);\n```',
    "<Takeaways>\n\n- Majorities overlap.\n\n</Takeaways>\n",
  ].join("\n\n"),
  "modules/quorums.ts": "export const majority = (nodes: number) => Math.floor(nodes / 2) + 1;\n",
};

const test = base.extend<{ folder: string }>({
  folder: async ({}, use) => {
    const folder = await mkdtemp(join(tmpdir(), "course-"));
    for (const [path, text] of Object.entries(files)) {
      await mkdir(dirname(join(folder, path)), { recursive: true });
      await writeFile(join(folder, path), text);
    }
    await use(folder);
    await rm(folder, { recursive: true });
  },
});
test.use({ hasServiceWorker: true });

const environment = (folder: string) => ({
  ...process.env,
  LIGHTCONE_COURSE: folder,
  LIGHTCONE_DOCS: "globals",
  LIGHTCONE_ORIGIN: "",
});

test("the served course has its own address, its headers and its modules, and works offline", async ({
  folder,
  page,
}) => {
  const env = { ...environment(folder), LIGHTCONE_BASE_PATH: "/course", PORT: "0" };
  const server = spawn(process.execPath, [command], { env, stdio: ["ignore", "pipe", "inherit"] });
  const ended = once(server, "exit");
  const course = new Course(page, "");
  try {
    let printed = "";
    for await (const chunk of server.stdout.iterator({ destroyOnReturn: false })) {
      printed += String(chunk);
      if (printed.includes("Ctrl+C")) break;
    }
    expect(printed).toContain("The course is at");
    const url = /http:\S+/.exec(printed)![0];
    const get = (path: string) => page.request.get(url + path);
    expect(await (await get("sitemap.xml")).text()).toContain(`<loc>${url}lessons/half/</loc>`);
    expect(await (await get("embed/half/size/oembed.json")).json()).toMatchObject({ provider_url: url });
    expect(await (await get("search.json")).text()).toContain("Half");
    expect((await get("lessons/unknown/")).status()).toBe(404);
    expect((await get("lessons.json")).status(), "secret solutions").toBe(404);
    expect((await page.goto(`${url}lessons/half`))!.headers()).toMatchObject({
      "content-encoding": expect.stringMatching(/^(?:br|gzip)$/),
      "content-security-policy": expect.stringMatching(/sha256.*frame-ancestors 'none'/),
    });
    await expect(page.locator("script[data-offline]")).toHaveAttribute("data-state", "stored");
    await expect(course.cell("size").value, "an output that was never recorded").toContainText("41");
    expect(course.messages).toEqual([]);
  } finally {
    server.kill();
    await ended;
  }
  await page.reload();
  await course.cell("size").run();
  await expect(course.cell("size").value).toContainText("41");
});

test("a build without an origin and without compression has no local address and no copies", async ({
  folder,
}) => {
  const out = join(folder, "out");
  const args = [join(root, "apps/site/tasks/build.ts"), out, "--no-compress"];
  const { stdout } = await promisify(execFile)(process.execPath, args, { env: environment(folder) });
  expect(stdout).toMatch(/no sitemap.*--origin/);
  const written = await readdir(out, { recursive: true });
  expect(written.filter((file) => /\.br$|\.gz$|sitemap|oembed/.test(file))).toEqual([]);
  const moduleIndex = written.find((file) => /\bdoors\.\w+\.json$/.test(file))!;
  expect(await readFile(join(out, moduleIndex), "utf8")).toContain("course/quorums");
  for (const file of written.filter((each) => /\.(html|json|txt)$/.test(each)))
    expect(await readFile(join(out, file), "utf8"), file).not.toMatch(
      /localhost|127\.0\.0\.1|\bnull\/|oembed\.json/,
    );
});

test("a build has the embed of a removed cell, and never an outdated or a failed output @quick", async ({
  folder,
  page,
}) => {
  const lightcone = (...args: string[]) =>
    promisify(execFile)(process.execPath, [command, ...args], { cwd: folder, env: environment(folder) });
  const write = (sum: string, text: string) =>
    writeFile(
      join(folder, "half/lesson.mdx"),
      [
        "---\ntitle: Half\nsummary: Majorities.\nobjectives: [count]\nformerAnchors: { cell-gone: sums }\n---",
        "## Sums",
        `\`\`\`ts cell id=sum\n${sum};\n\`\`\``,
        `\`\`\`ts cell id=parsed code=folded\nJSON.parse("${text}");\n\`\`\`\n`,
      ].join("\n\n"),
    );
  await rm(join(folder, "modules"), { recursive: true });
  await write("40 + 1", "7");
  await lightcone("record");
  await write("40 + 2", "8");
  await lightcone("build", "--origin=https://example.org", "--no-compress");
  await write("40 + 3", "{");
  await expect(lightcone("build")).rejects.toMatchObject({
    code: 1,
    stdout: expect.stringMatching(/The site was not built[^]*half\/lesson\.mdx:15:/),
  });
  const read = (path: string) => readFile(join(folder, path), "utf8");
  expect(await read("half/recorded/sum.json")).toContain('"41"');
  expect(await read("out/embed/half/gone/oembed.json")).toContain("https://example.org/embed/half/gone/");
  expect(await readdir(join(folder, "out")), "secret solutions").not.toContain("lessons.json");

  await withPlainHost(join(folder, "out"), async (url) => {
    const course = new Course(page, url);
    await course.open("lessons/half/");
    await expect(course.cell("sum").value).toContainText("42");
    await expect(course.cell("parsed").value).toContainText("8");
    expect(course.messages).toEqual([]);
  });
});
