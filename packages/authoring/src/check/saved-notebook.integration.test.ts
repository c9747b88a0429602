import { cp, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { looseBlocks, writeNotebook } from "@lightcone/mdx/notebook";
import { expect, onTestFinished, test } from "vitest";
import { courseIn } from "../../test/course-in.ts";

const original = join(import.meta.dirname, "../../test/fixtures/broken-lessons");

test("a saved notebook passes the check, and the rules of style apply when its author removes the mark", async () => {
  const root = await mkdtemp(join(tmpdir(), "course-"));
  onTestFinished(() => rm(root, { recursive: true }));
  await cp(original, root, { recursive: true });
  await writeFile(join(root, "package.json"), '{ "type": "module" }');
  const table = join(root, "content/course.json");
  const rules = { numberSources: true, objectives: true, takeaways: true };
  await writeFile(table, JSON.stringify({ ...JSON.parse(await readFile(table, "utf8")), rules }));
  const slug = "broken-throws"; // the notebook takes the place of a lesson without recordings
  const save = (text: string) => writeFile(join(root, "content/lessons", slug, "lesson.mdx"), text);
  const run = (command: string) => courseIn(root, [command, "--lesson", slug], { original });

  const { blocks } = looseBlocks(
    '<SeedStepper name="size" value={3} />\n\n```ts cell id=twice\n2 * size;\n```',
  );
  const typed = ["# My ring", "It took 37 tries, because a <b for {x} and x**2."];
  const file = writeNotebook({
    title: 'A ring: "mine"',
    blocks: [...typed.map((source) => ({ kind: "text" as const, source })), ...blocks],
  });
  await save(file);
  expect(await run("record")).toMatchObject({ status: 0 });
  expect(await run("check")).toMatchObject({ status: 0 });

  await save(file.replace("notebook: true\n", "").replace("x**2", "$x^2$"));
  const { status, printed } = await run("check");
  expect(status).toBe(1);
  expect(printed.join("\n")).toMatch(/the lesson has no takeaways[^]*the number 37 has no source/);

  await save("---\ntitle: Office hours\nsummary: Where to ask.\n---\n\nRoom 214.\n");
  await run("record");
  expect((await run("check")).printed.join("\n")).toContain("the lesson has no objectives");
  await cp(join(original, "content/course.json"), table);
  expect(await run("check")).toMatchObject({ status: 0 });
});
