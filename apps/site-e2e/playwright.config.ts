import { findBrowser } from "@lightcone/config/browser";
import { installedEngines } from "@lightcone/config/engines";
import { defineConfig } from "@playwright/test";
import type { EngineOptions } from "./src/engines/fixtures.ts";
import { expectTimeoutMs } from "./src/expect.ts";

const found = findBrowser();
if (!found) throw new Error("No Chromium was found: install one, or set CHROMIUM_PATH to its path.");

/** The tests that visit the real course. */
const lessons = [
  "lessons.spec.ts",
  "lesson-slides.spec.ts",
  "lesson-slide-scenes.spec.ts",
  "lesson-goals.spec.ts",
  "two-editors.spec.ts",
  "cut-cell.spec.ts",
  "shop.spec.ts",
  "second-check.spec.ts",
  "lossy-network.spec.ts",
];
const published = "published.spec.ts";
/** The tests that visit the real course in Firefox and WebKit. */
const lessonsInEngines = ["engines/recorded.spec.ts", "engines/courses.spec.ts"];

/** Set if Nx runs the tests. */
const target = process.env["NX_TASK_TARGET_TARGET"];

export default defineConfig<object, EngineOptions>({
  testDir: "src",
  // These limits only end tests that hang. Slow tests are normal on a busy machine.
  timeout: 600_000,
  expect: { timeout: expectTimeoutMs },
  workers: 2,
  fullyParallel: true,
  forbidOnly: true,
  reporter: "list",
  outputDir: `test-results/${target ?? "files"}`,
  projects: [
    // The site with the test course in `course/`.
    { name: "site", testIgnore: [...lessons, published, "engines/*"] },
    // The lessons of the real course.
    { name: "lessons", testMatch: lessons, testIgnore: "engines/*" },
    // The real course on a plain host. The test builds it.
    { name: "published", testMatch: published },
    // The first two sites in every installed engine.
    ...installedEngines().flatMap((engine) => {
      const testIgnore = [...lessonsInEngines];
      // The first two projects already run the hostile cells and the real lessons in Chromium.
      if (engine === "chromium") testIgnore.push("engines/hostile.spec.ts");
      // Only Firefox reports invalid formulas.
      if (engine !== "firefox") testIgnore.push("engines/formulas.spec.ts");
      const site = {
        name: `site-${engine}`,
        testMatch: "engines/*.spec.ts",
        testIgnore,
        use: { engine },
      };
      const real = {
        name: `lessons-${engine}`,
        testMatch: lessonsInEngines,
        testIgnore: engine === "chromium" ? "*" : [],
        use: { engine },
      };
      return [site, real];
    }),
  ],
  use: {
    browserName: "chromium",
    launchOptions: { executablePath: found.path, args: found.args },
    viewport: { width: 1280, height: 900 },
    // Without a graphics card, smooth scrolling and the animation of a running cell keep half a core busy.
    reducedMotion: "reduce",
  },
});
