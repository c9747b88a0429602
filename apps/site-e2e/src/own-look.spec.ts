/** An instructor's course with a theme and a component, as `lightcone dev` serves it. */
import { copyFile, mkdtemp, rm, writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Course, expect, test as base } from "./course.ts";
import { serveToAuthor } from "./serve-to-author.ts";

const files = {
  "course.json": JSON.stringify({
    title: "Gears",
    description: "All about gears.",
    textLicense: { name: "CC0", url: "https://example.org/license" },
    parts: [{ title: "Part", summary: "All.", lessons: [{ slug: "dial", path: "lesson.mdx" }] }],
  }),
  "theme.json": JSON.stringify({
    colors: { light: { accent: "#800" }, dark: { accent: "#fc0" } },
    logo: "logo.svg",
    darkLogo: "dark.svg",
    fonts: { text: { regular: "font.woff2" } },
  }),
  "logo.svg": '<svg xmlns="http://www.w3.org/2000/svg"><circle r="9"/></svg>', // without a size, cards cannot show it
  "dark.svg": '<svg xmlns="http://www.w3.org/2000/svg" width="64" height="32"/>',
  "lesson.mdx": `---\ntitle: Dial\nsummary: S\nobjectives: [turn]\n---
import Dial from "./dial.tsx"\n\n<Dial start={3}>\n\nTurn it **twice**.\n\n</Dial>\n`,
  "dial.css": ".dial { color: var(--accent) }",
  "dial.tsx": `import { useEffect, useState } from "react";
    import "./dial.css";
    export default function Dial({ start, children }) {
      const [turns, setTurns] = useState(start);
      const [isReady, setReady] = useState(false);
      useEffect(() => setReady(true), []);
      if (turns === 5) throw new Error("too far");
      return <><button className="dial" disabled={!isReady} onClick={() => setTurns(turns + 1)}>Turns: {turns}</button>{children}</>;
    }`,
};

const font = "@fontsource/source-code-pro/files/source-code-pro-latin-400-normal.woff2";

type Own = {
  readonly url: string;
  change(name: keyof typeof files, from: string, to: string): Promise<string | null>;
};

const test = base.extend<{ own: Own }>({
  own: async ({ context }, use) => {
    const folder = await mkdtemp(join(tmpdir(), "course-"));
    for (const [name, text] of Object.entries(files)) await writeFile(join(folder, name), text);
    await copyFile(createRequire(import.meta.url).resolve(font), join(folder, "font.woff2"));
    const served = await serveToAuthor(context, { folder, shownAs: "" });
    await use({
      url: served.url,
      change: (name, from, to) =>
        writeFile(join(folder, name), files[name].replace(from, to)).then(() => served.update()),
    });
    await served.close();
    await rm(folder, { recursive: true });
  },
});

test("a theme and a component work, follow saves, and a failure leaves the lesson", async ({ page, own }) => {
  const { messages } = new Course(page, own.url);
  const response = await page.goto(`${own.url}lessons/dial/`);
  expect(await response!.text()).toContain("3</button><p>Turn it <strong>twice</strong>.</p>");
  const dial = page.locator(".dial");
  await dial.click();
  await expect(dial).toHaveCSS("color", "rgb(136, 0, 0)");
  await expect(page.getByText("twice")).toHaveCSS("font-family", /^course-text/);
  expect(await page.evaluate(async () => (await document.fonts.load("1em course-text")).length)).toBe(1);

  await page.emulateMedia({ colorScheme: "dark" });
  await expect(page.locator(".logo:visible")).toHaveJSProperty("naturalWidth", 64);
  expect(await own.change("theme.json", "#fc0", "#0f0")).toBeNull();
  await expect(dial).toHaveCSS("color", "rgb(0, 255, 0)");
  await expect(dial).toHaveText("Turns: 4");

  expect(await own.change("dial.tsx", "Turns:", "Spins:")).toBeNull();
  await expect(dial).toHaveText("Spins: 3");
  expect(messages).toEqual([]);

  await dial.dblclick();
  await expect(page.getByText("This part of the page (Dial) does not work.")).toBeVisible();
  await expect(page.getByText("twice")).toBeVisible();

  // This comes last, because requests that are still on their way fail while the course has a mistake.
  expect(await own.change("dial.tsx", "(start)", "(window.start)")).toContain("dial.tsx:4:42");
});

test("no page of another course tells of this one", async ({ own, page }) => {
  const parts = (await (await page.request.get(`${own.url}pages.json`)).json()) as Record<
    "pages" | "files",
    string[]
  >;
  // The manual of the platform is the same in every course, and it names the platform.
  const isOwn = (path: string) => !path.startsWith("/docs/");
  const pages = [
    "/",
    "/lessons/dial/",
    "/map/",
    "/review/",
    "/review/key-points/",
    "/notebook/",
    "/check/",
    "/licenses/",
    "/embed/notebook/",
  ];
  expect(parts.pages.filter((path) => isOwn(path) && !path.startsWith("/embed/dial/"))).toEqual(pages);
  for (const path of [...parts.pages, ...parts.files].filter(isOwn)) {
    const response = await page.request.get(new URL(path, own.url).href);
    expect(response.status(), path).toBe(200);
    if (path === "/licenses.txt") continue; // the license of the program names its authors
    expect(await response.text(), path).not.toMatch(
      /Lightcone|distributed|CC BY|code MIT|its cells and|npm run/,
    );
  }
});
