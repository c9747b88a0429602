/** A course of Markdown notes, from the command to the page. */
import { execFile } from "node:child_process";
import { appendFile, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { serve } from "@lightcone/site-builder";
import { openBadNetwork } from "./bad-network.ts";
import { Course, expect, test as base } from "./course.ts";
import { clearHttpCache, onlyRead, storedAddresses } from "./offline/reader.ts";
import { serveToAuthor } from "./serve-to-author.ts";

const command = join(import.meta.dirname, "../../cli/bin/lightcone.mjs");
const lightcone = (cwd: string, ...args: string[]) =>
  promisify(execFile)(process.execPath, [command, ...args], { cwd });

const fence = (info: string, code: string) => `~~~${info}\n${code}\n~~~\n\n`;
const notes = {
  votes: `# Votes\n\nRoom 214. <!-- PRIVATE --> [Exam](exam.md), [sums](sums.md)\n\n![A ring](<../ring ü.svg>)\n\n${fence("mermaid", "sequenceDiagram\nrect rgb(220, 235, 255)\nClient->>Leader: Append\nLeader->>Client: $$n^2$$\nend")}`,
  sums: `<!-- PRIVATE -->\n\n![A map](https://example.org/map.svg)\n\n${fence("ts cell id=sum", "6 * 7")}`,
  more: fence("ts cell id=sum", "1 + 1"),
  exam: "---\ndraft: true\n---\n# PRIVATE exam\n",
};
const drawing =
  '<svg xmlns="http://www.w3.org/2000/svg" width="40" height="20"><script>window.ran = 1</script></svg>';

const test = base.extend<{ folder: string }>({
  folder: async ({}, use) => {
    const folder = await mkdtemp(join(tmpdir(), "notes-"));
    await lightcone(folder, "new", ".");
    await mkdir(join(folder, "notes"));
    for (const [slug, text] of Object.entries(notes)) await writeFile(join(folder, `notes/${slug}.md`), text);
    await writeFile(join(folder, "ring ü.svg"), drawing);
    const table = JSON.parse(await readFile(join(folder, "course.json"), "utf8"));
    table.parts[0].lessons.push(...Object.keys(notes).map((slug) => ({ slug, path: `notes/${slug}.md` })));
    await writeFile(join(folder, "course.json"), JSON.stringify({ ...table, allowedHosts: ["example.org"] }));
    await use(folder);
    await rm(folder, { recursive: true });
  },
});
test.use({ isLight: true, colorScheme: "dark" });

test("notes pass the check, and work under a base path", async ({ folder, page }) => {
  await writeFile(join(folder, "sheet.csv"), "a,b");
  const first = join(folder, "lessons/first-lesson");
  await appendFile(join(first, "exercises/patient-enough/hints.md"), "\n[Sheet](../../../../sheet.csv)\n");
  await appendFile(
    join(first, "lesson.mdx"),
    '\n<Quiz id="q">\n\nRead [votes](../../notes/votes.md)?\n\n- [x] Yes\n\n  Good.\n\n- [ ] No\n\n  Do.\n\n</Quiz>\n',
  );
  await lightcone(folder, "record");
  expect((await lightcone(folder, "check")).stdout).toContain("warning: the lesson `exam` is a draft");
  await lightcone(folder, "build", "--base=/ds", "--no-compress");
  const dir = join(folder, "out");
  for (const file of await readdir(dir, { recursive: true }))
    if (/^(?!_next|generated|docs).*\.(?:html|json)$/.test(file))
      expect((await readFile(join(dir, file), "utf8")).includes("PRIVATE"), file).toBe(false);
  expect(await readFile(join(dir, "files/sheet.csv"), "utf8")).toBe("a,b");

  const served = await serve({ dir, port: 0, basePath: "/ds" });
  const course = new Course(page, served.url);
  await page.route("https://example.org/**", (route) =>
    route.fulfill({ contentType: "image/svg+xml", body: drawing }),
  );
  try {
    await course.open("lessons/first-lesson/");
    expect(await page.content()).toContain("/ds/files/sheet.csv");
    expect(await page.content()).not.toContain("media/mermaid");
    await page.getByRole("link", { name: "votes", exact: true }).click();
    await expect(page.locator(".mermaid-diagram svg")).toContainText("Append");
    await expect(page.locator(".mermaid-diagram svg")).not.toContainText("$$");
    await expect(page.locator(".mermaid-diagram > div")).toHaveCSS("background-color", "rgb(255, 255, 255)");
    await expect(page.getByRole("heading", { level: 1 })).toHaveText("Votes");
    await expect(page.getByAltText("A ring")).toHaveJSProperty("naturalWidth", 40);
    await expect(page.locator("article")).not.toContainText(/live cell|Download/);
    await course.open("lessons/sums/");
    await expect(page.getByAltText("A map")).toHaveJSProperty("naturalWidth", 40);
    const cell = course.cell("sum");
    await expect(cell.value).toHaveText("42");
    await cell.write("7 * 7");
    await cell.run();
    await expect(cell.value).toHaveText("49");
    expect(course.messages).toEqual([]);
    await page.goto(`${served.url}files/ring ü.svg`);
    expect(await page.evaluate(() => "ran" in window)).toBe(false);
  } finally {
    await served.close();
  }
});

/** A minute of silence as a WAV file: one channel, 8,000 samples a second, one byte each. */
function silence(): Buffer {
  const file = Buffer.alloc(44 + 60 * 8_000, 128);
  file.write("RIFF....WAVEfmt ");
  file.writeUInt32LE(file.length - 8, 4);
  file.write("1000000001000100401f0000401f000001000800", 16, "hex");
  file.write("data", 36);
  file.writeUInt32LE(file.length - 44, 40);
  return file;
}

test.describe("with a service worker", () => {
  test.use({ hasServiceWorker: true });

  test("video and sound load only when played, and the lesson is offline without them", async ({
    folder,
    page,
    context,
  }) => {
    const first = join(folder, "lessons/first-lesson");
    for (const name of ["bell.wav", "talk.wav"]) await writeFile(join(first, name), silence());
    await appendFile(
      join(first, "lesson.mdx"),
      '\n![A bell](bell.wav)\n\n<video src="talk.wav" title="A talk"></video>\n',
    );
    await lightcone(folder, "record");
    await lightcone(folder, "build", "--no-compress");
    const requested: string[] = [];
    context.on("request", (request) => requested.push(request.url()));
    const served = await serve({ dir: join(folder, "out"), port: 0 });
    try {
      await onlyRead(new Course(page, served.url), "lessons/first-lesson/");
      await page.locator("video").scrollIntoViewIfNeeded();
      expect(requested.join()).not.toContain(".wav");
      for (const player of [page.locator("audio"), page.locator("video")]) {
        await player.evaluate(async (medium: HTMLMediaElement) => {
          await medium.play();
          medium.currentTime = 59.9;
        });
        await expect(player).toHaveJSProperty("ended", true);
        const resumedAt = await player.evaluate(({ played }: HTMLMediaElement) =>
          played.start(played.length - 1),
        );
        expect(resumedAt).toBeGreaterThan(59);
      }
      expect(requested.join()).toMatch(/bell\.wav.*talk\.wav/);
      expect((await storedAddresses(page)).join()).not.toContain(".wav");
    } finally {
      await served.close();
    }
    await clearHttpCache(page);
    await page.reload();
    await expect(page.locator(".lc-run").first()).toBeEnabled();
  });

  test("a Mermaid diagram with a formula is drawn offline", async ({ folder, page }) => {
    await lightcone(folder, "record");
    await lightcone(folder, "build", "--base=/ds", "--no-compress");
    const served = await serve({ dir: join(folder, "out"), port: 0, basePath: "/ds" });
    try {
      await onlyRead(new Course(page, served.url), "lessons/votes/");
    } finally {
      await served.close();
    }
    await clearHttpCache(page);
    await page.reload();
    await expect(page.locator(".mermaid-diagram svg")).toContainText("Append");
    await expect(page.locator(".mermaid-diagram svg")).not.toContainText("$$");
  });
});

test("a dark Mermaid diagram survives a cut download, and is light on paper", async ({ folder, page }) => {
  await appendFile(
    join(folder, "notes/exam.md"),
    fence("mermaid", "flowchart LR\nClient -- <code>asks</code> --> Leader"),
  );
  const served = await serveToAuthor(page.context(), { folder });
  try {
    const network = await openBadNetwork(served.url);
    page.once("close", network.close);
    await page.request.get(network.url + new URL(served.authorUrl).search, { maxRedirects: 0 }); // another host
    const fault = network.cut(/media\/mermaid/);
    await page.goto(`${network.url}lessons/exam/`);
    await expect(page.locator(".mermaid-diagram [role=alert]")).toContainText("could not be loaded");
    fault.end();
    await page.getByRole("button", { name: "Try again" }).click();
    const diagram = page.locator(".mermaid-diagram svg");
    await expect(diagram.locator("code")).toHaveText("asks");
    await expect(diagram).toHaveAttribute("role", "graphics-document document");
    expect(await page.content()).not.toContain("mermaid-math");
    await expect(diagram).toHaveCSS("filter", "none");
    await page.emulateMedia({ media: "print" });
    await expect(diagram).toHaveCSS("filter", /^invert\(1\)/);
  } finally {
    await page.close();
    await served.close();
  }
});

test("a page follows a change that comes before React has started", async ({ folder, page }) => {
  const served = await serveToAuthor(page.context(), { folder });
  await page.addInitScript(() => {
    MessagePort.prototype.postMessage = () => {}; // React schedules its work with messages
  });
  try {
    await page.goto(`${served.url}lessons/exam/`);
    await expect.poll(() => page.evaluate(() => "router" in (Reflect.get(window, "next") ?? {}))).toBe(true);
    await appendFile(join(folder, "notes/exam.md"), "\nA new sentence.\n");
    await served.update();
    await expect(page.getByText("A new sentence.")).toBeVisible();
  } finally {
    await page.close();
    await served.close();
  }
});

test("while a lesson is broken, a draft still follows its file", async ({ folder, page }) => {
  const served = await serveToAuthor(page.context(), { folder });
  try {
    await page.goto(`${served.url}lessons/exam/`);
    await appendFile(join(folder, "lessons/first-lesson/lesson.mdx"), "\nf<n/2\n");
    await appendFile(join(folder, "notes/exam.md"), "\nA new sentence.\n");
    expect(await served.update()).toContain("first-lesson/lesson.mdx");
    await expect(page.getByText("A new sentence.")).toBeVisible();
    const broken = await page.request.get(`${served.url}lessons/first-lesson/`);
    expect([broken.status(), await broken.text()]).toEqual([500, expect.stringContaining("lesson.mdx:")]);
  } finally {
    await page.close();
    await served.close();
  }
});
