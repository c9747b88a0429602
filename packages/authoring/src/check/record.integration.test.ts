import { cp, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { courseIn } from "../../test/course-in.ts";
import { thisRelease } from "../compare/release.ts";

const original = join(import.meta.dirname, "../../test/fixtures/broken-lessons");

describe("record", () => {
  let root: string;
  const folder = (lesson: string) => join(root, "content/lessons", lesson, "recorded");
  const run = (command: string, lesson: string) =>
    courseIn(root, [command, "--lesson", lesson], { original });

  beforeEach(async () => {
    root = await mkdtemp(join(tmpdir(), "course-"));
    await cp(original, root, { recursive: true });
    await writeFile(join(root, "package.json"), '{ "type": "module" }');
  });
  afterEach(() => rm(root, { recursive: true }));

  test("writes the outputs of the cells, removes old ones, and then passes the check", async () => {
    expect(await run("record", "broken-recordings")).toEqual({
      status: 0,
      printed: ["✓ broken-recordings  4 cells, 0 events"],
    });
    expect((await readdir(folder("broken-recordings"))).sort()).toEqual([
      "checksum.txt",
      "drifted.json",
      "merged.json",
      "same.json",
      "unrecorded.json",
    ]);
    expect(await readFile(join(folder("broken-recordings"), "drifted.json"), "utf8")).toBe(
      `{
  "version": 2,
  "release": "${thisRelease}",
  "cell": "drifted",
  "outputs": [
    { "kind": "console", "level": "log", "text": "one" },
    { "kind": "console", "level": "log", "text": "3" }
  ],
  "error": null,
  "events": 0
}
`,
    );
    expect((await run("check", "broken-recordings")).status).toBe(0);
  });

  test("writes every choice, and the check proves each of them", { tags: "deep" }, async () => {
    const lesson = "broken-recordings";
    const write = async (options: string, source: string) => {
      const file = join(folder(lesson), "../lesson.mdx");
      const before = await readFile(file.replace(root, original), "utf8");
      const input = `<Choice name="size" label="Size" options={${options}} value="S" />`;
      await writeFile(
        file,
        `${before}\n${input}\n\n\`\`\`ts cell id=cup record=choices\n${source}\n\`\`\`\n`,
      );
    };
    const printed = async (command: string) => (await run(command, lesson)).printed.join("\n");
    const files = () => readdir(join(folder(lesson), "choices"));

    await write('["S", "M", "L"]', "size;");
    await run("record", lesson);
    expect(await files()).toEqual(["cup.1.json", "cup.2.json"]);
    expect((await run("check", lesson)).status).toBe(0);

    await write('["S", "M", "L", "XL"]', "size;");
    expect(await printed("check")).toContain(`✗ Recordings are missing for ${lesson}.`);

    await write('["S", "M", "L", "XL"]', 'size === "L" ? "large" : size;');
    const changed = await printed("check");
    expect(changed).toContain('with size = "L", cell `cup` has another output');
    expect(changed).not.toContain('size = "M"');

    await write('["S", "M"]', 'if (size === "M") throw new Error("Sold out.");');
    expect(await printed("record")).toContain('with size = "M", cell `cup` fails');

    await write('["S", "M"]', "size;");
    expect(await printed("check")).toContain("a combination of inputs that no cell records");
    await run("record", lesson);
    expect(await files()).toEqual(["cup.1.json"]);
  });

  test("writes nothing for a lesson in which a cell fails", async () => {
    expect((await run("record", "broken-throws")).status).toBe(1);
    await expect(readdir(folder("broken-throws"))).rejects.toThrow("ENOENT");
  });
});
