import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { currentManifest, releasedManifest } from "./manifest.mjs";
import { root } from "./places.mjs";

const manifest = readFileSync(join(root, "package.json"), "utf8");

test("package.json lists all entry points and dependencies: `npm run generate` does it", () => {
  expect(manifest).toBe(currentManifest(manifest));
});

test("a released package has no scripts, which package managers would report, and no workspaces", () => {
  const released = JSON.parse(releasedManifest(manifest));
  const { scripts, workspaces, overrides, nx, ...rest } = JSON.parse(manifest);
  expect(released).toEqual(rest);
  expect([scripts, workspaces, overrides, nx]).not.toContain(undefined);
});
