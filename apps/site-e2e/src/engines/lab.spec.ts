/** The stages of one Check share their compiled code. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { saveData } from "../course.ts";
import { test } from "./fixtures.ts";

const solution = readFileSync(join(import.meta.dirname, "../../course/content/labs/set/solution.ts"), "utf8");

test("a wrong answer fails the second stage, and one Check of the solution passes both", async ({ tab }) => {
  const removeScript = await tab.driver.addInitScript(saveData);
  await tab.open("labs/set/#stage-restarts").finally(removeScript);
  async function check(code: string, verdict: string, passed: string) {
    await tab.paste(".lc-light-input", code);
    await tab.click([".lc-run", "Check"]);
    await tab.text(".lc-lab-status > p:not(.lc-remark)").toBe(verdict);
    await tab.text(".lc-lab-tools").toContain(passed);
  }
  await check(solution.replace("[saved]", "[{ values: [] }]"), "Stage 2 fails.", "0 of 2 passed");
  await check(solution, "All stages pass. The lab is complete.", "2 of 2 passed");
});
