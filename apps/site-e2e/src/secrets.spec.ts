import { execFile } from "node:child_process";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { serve } from "@lightcone/site-builder";
import { findCanaries } from "./canaries.ts";
import { Course, expect, saveData, test } from "./course.ts";
import { files, labAnswer } from "./secrets-course.ts";

const command = fileURLToPath(new URL("../../cli/bin/lightcone.mjs", import.meta.url));
const publicCanaries = ["feedback", "hint", "module", "scene", "start", "test", "text"].map(
  (place) => `canarypublic${place}`,
);

test("a site has no secret, and its withheld outputs appear with the reader's answer @quick", async ({
  page,
}) => {
  const cwd = await mkdtemp(join(tmpdir(), "secrets-"));
  const lightcone = (...args: string[]) => promisify(execFile)(process.execPath, [command, ...args], { cwd });
  for (const [name, text] of Object.entries(files)) {
    await mkdir(dirname(join(cwd, name)), { recursive: true });
    await writeFile(join(cwd, name), text);
  }
  await lightcone("record");
  expect(await findCanaries(cwd)).toEqual(
    expect.arrayContaining([
      "canaryoutput",
      "canaryprint",
      "canaryheldoutput",
      "canaryhomeoutput",
      "canarylabscene",
    ]),
  );
  // The build takes the outputs of one lesson from its recordings, and computes those of the other.
  await rm(join(cwd, "opening/recorded"), { recursive: true });
  const { stdout } = await lightcone("build", "--origin=https://example.org");
  expect(stdout).toMatch(/leaves out the modules .*`course\/table-of-answers`/);
  expect(await findCanaries(join(cwd, "out"))).toEqual(publicCanaries);

  const served = await serve({ dir: join(cwd, "out"), port: 0, basePath: "" });
  await page.addInitScript(saveData); // for the light editor
  const course = new Course(page, served.url);
  await course.open("labs/echo/#stage-two");
  await expect(page.getByText("to see its scene with your own code")).toBeVisible();
  await page.locator(".lc-light-input").fill(labAnswer('"mine"', "state.count++;"));
  await page
    .getByRole("button", { name: /^Check/ })
    .first()
    .click();
  await expect(page.locator(".lc-pane-result")).toContainText("mine");
  await course.open("embed/words/direct/");
  await expect(page.getByRole("link", { name: "This output appears in the lesson once" })).toBeVisible();

  await course.open("lessons/words/");
  await course.cell("first").run();
  await expect(course.cell("first").value).toContainText("canarypublicmodule");
  await page.locator("#cell-guessed .lc-cover button").click();
  const sentence = page.locator("p", { hasText: "The word is" });
  const outputs = [
    ...["direct", "indirect", "through-exercise", "chosen", "thrown", "data", "guessed"].map((id) =>
      page.locator(`[data-output-of="${id}"]`),
    ),
    sentence,
    page.locator("div.lc-own"),
  ];
  for (const output of outputs) await expect(output).toContainText("appears once you have solved “The word”");

  await course.cell("word").write('const word: string = "quorum";');
  await page.locator("#exercise-word").getByRole("button", { name: "Check" }).click();
  async function expectOutputs() {
    for (const output of outputs) {
      await output.scrollIntoViewIfNeeded();
      await expect(output).toContainText("quorum");
    }
    await expect(page.locator("#cell-after-held")).toContainText("appears once you have solved “Held back”");
  }
  await expectOutputs();
  await page.reload();
  await expectOutputs();
  expect(course.messages).toEqual([]);
  await served.close();
  await rm(cwd, { recursive: true });
});
