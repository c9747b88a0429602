/** An instructor publishes a graded exercise, a student solves it, and the instructor grades the receipt. */
import { execFile } from "node:child_process";
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { serve } from "@lightcone/site-builder";
import { findCanaries } from "./canaries.ts";
import { Course, expect, saveData, test } from "./course.ts";
import { button, downloaded } from "./notebook/notebook.ts";

const command = fileURLToPath(new URL("../../cli/bin/lightcone.mjs", import.meta.url));
const judging = (check: string) =>
  `import { judge } from "lightcone/checkers/judge";\njudge({ ${check} });\n`;

/** No encoding changes a plain word, so each file has one that shows whether the site contains it. */
const files = {
  "course.json": JSON.stringify({
    title: "Arithmetic",
    description: "Numbers.",
    parts: [{ title: "All", summary: "All.", lessons: [{ slug: "twice", path: "twice/lesson.mdx" }] }],
    assignments: [{ id: "halves", title: "Halves", exercises: { "twice/half": 3 } }],
  }),
  "twice/lesson.mdx": [
    "---\ntitle: Twice\nsummary: Doubling.\nobjectives: [double]\n---",
    '<Exercise id="double" title="Double" graded>\n\nDouble every number.\n\n</Exercise>',
    '<Exercise id="half" title="Half">\n\nHalve every number.\n\n</Exercise>',
    "```ts cell id=later\nhalf(84);\n```",
    "<Takeaways>\n\n- A double is even.\n\n</Takeaways>\n",
  ].join("\n\n"),
  "twice/exercises/half/start.ts": "const half = (n: number) => n;\n",
  "twice/exercises/half/test.ts": judging("undoes: () => half(double(3)) === 3, halves: () => half(2) === 1"),
  "twice/exercises/half/solution.ts":
    'console.log("canaryprint");\nconst half = (canaryhalf: number) => canaryhalf / 2;\n',
  "twice/exercises/half/explanation.md": "canaryassigned ![A picture](../../why.svg)\n",
  "twice/why.svg": '<svg xmlns="http://www.w3.org/2000/svg"><text>canarypicture</text></svg>',
  "twice/exercises/double/explanation.md": "canaryexplanation\n",
  "twice/exercises/double/start.ts": "const double = (canarystart: number) => canarystart;\n",
  "twice/exercises/double/test.ts": judging("canarytest: () => double(1) === 2"),
  "twice/exercises/double/final-test.ts": judging("canaryfinal: () => double(50) === 100"),
  "twice/exercises/double/solution.ts": "const double = (canarysolution: number) => 2 * canarysolution;\n",
  "twice/exercises/double/right-sum.ts":
    "const double = (canaryright: number) => canaryright + canaryright;\n",
  "twice/exercises/double/wrong-two.ts":
    "/** canaryfeedback */\nconst double = (canarywrong: number) => 2;\n",
};

test("the site has no secret of a graded exercise, and its receipt is graded", async ({ page }) => {
  const cwd = await mkdtemp(join(tmpdir(), "class-"));
  const lightcone = (...args: string[]) => promisify(execFile)("node", [command, ...args], { cwd });
  for (const [name, text] of Object.entries(files)) {
    await mkdir(dirname(join(cwd, name)), { recursive: true });
    await writeFile(join(cwd, name), text);
  }
  await lightcone("record");
  await lightcone("build");
  expect(await findCanaries(join(cwd, "out"))).toEqual(["canarystart", "canarytest"]);

  const served = await serve({ dir: join(cwd, "out"), port: 0, basePath: "" });
  await page.addInitScript(saveData); // for the light editor
  const course = new Course(page, served.url);
  await course.open("lessons/twice/");
  const exercise = page.locator("#exercise-double");
  await expect(exercise).toContainText("More tests follow");
  await button(exercise, "Stuck?").click();
  await expect(exercise.locator(".lc-stuck")).toHaveText(/^This task has no hints\.\s*Coming from Python\?$/);
  await course.cell("double").write("const double = (n: number) => n * 2;");
  await exercise.getByRole("button", { name: "Check" }).click();
  await exercise.getByRole("button", { name: "Download receipt" }).click();
  await exercise.getByLabel("Your name").fill("Zoë Ångström");
  const downloading = page.waitForEvent("download");
  await page.keyboard.press("Enter");
  const receipt = join(cwd, "class/receipt.json");
  await (await downloading).saveAs(receipt);
  expect(JSON.parse(await readFile(receipt, "utf8"))).toMatchObject({ course: "Arithmetic" });
  expect((await lightcone("grade", "class")).stdout).toMatch(
    /^Zoë Ångström,double,passes,,twice,\d{4}-\d\d-\d\d,/m,
  );

  const later = course.cell("later");
  for (const path of ["embed/twice/later/", "lessons/twice/"]) {
    await course.open(path);
    await expect(later.button("Edit")).toBeEnabled();
    await expect(later.button("Run")).toBeDisabled();
    await expect(later.locator).toContainText("once you have solved “Half”");
    await expect(later.value).toHaveCount(0);
  }
  await course.cell("half").write("const half = (n: number) => Math.min(n / 2, 17);");
  await page.locator("#exercise-half").getByRole("button", { name: "Check" }).click();
  await later.locator.scrollIntoViewIfNeeded();
  await expect(later.value).toContainText("17");
  await page.getByRole("link", { name: "Halves" }).click();
  await expect(page.locator(".lc-assignment-total")).toHaveText("3 of 3 points");
  await writeFile(receipt, (await downloaded(page, () => button(page, "Download").click())).buffer);
  expect((await lightcone("grade", "class")).stdout).toMatch(/^Zoë Ångström,half,passes,.*,3,3\r?$/m);
  await served.close();
  await rm(cwd, { recursive: true });
});
