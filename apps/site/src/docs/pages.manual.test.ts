import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { docsAddresses } from "./pages.ts";
import { docs } from "./sources.ts";

test("the addresses of the manual are known without parsing its guides", async () => {
  const folder = mkdtempSync(join(tmpdir(), "docs-"));
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  });
  vi.stubEnv("LIGHTCONE_GUIDES", folder);
  vi.stubEnv("LIGHTCONE_REFERENCE", join(folder, "reference.json"));
  const write = (name, content) => writeFileSync(join(folder, name), content);
  write("reference.json", "[]");
  vi.stubEnv("LIGHTCONE_COURSE", folder);
  const parts = [{ title: "Part", summary: "A part.", lessons: [{ slug: "one", path: "one/lesson.mdx" }] }];
  write("course.json", JSON.stringify({ title: "Course", description: "A course.", parts }));
  mkdirSync(join(folder, "one"));
  write("one/lesson.mdx", "---\ntitle: One\nsummary: A lesson.\n---\n\nText.\n");
  for (const name of ["shown.gif", "other.gif"]) write(name, `GIF89a${name}`.padEnd(30));

  write("scenes.md", "![A scene](shown.gif)");
  await expect(docs()).rejects.toThrow("no title");
  const { pages, moved, files, sourceHashes } = await docsAddresses();
  expect([...pages, ...moved]).toEqual(["/docs/", "/docs/scenes/", "/docs/game-reference/", "/docs/views/"]);

  write("scenes.md", "# Scenes\n\n![A scene](shown.gif)");
  const [picture] = Object.values((await docs()).guides[0].lesson.targets);
  expect(files).toEqual(["/docs/names.json", "/docs/search.json", picture.url]);
  expect((await docsAddresses()).sourceHashes).not.toEqual(sourceHashes);
});
