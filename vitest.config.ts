import { defineConfig } from "vitest/config";

export default defineConfig({
  test: {
    projects: ["{apps,packages}/*/vitest.config.ts", "content/vitest.config.ts"],
    reporters: ["default", "./packages/config/src/covered-reporter.ts"],
  },
});
