import { tmpdir } from "node:os";
import { join } from "node:path";
import { dataTypes, levelNames, workloadNames } from "@lightcone/histories/examine";
import { describe, expect, test } from "vitest";
import { dataTypes as namedModels } from "./commands/check-history.ts";
import { helpFor } from "./help.ts";
import { levelNames as namedLevels, workloadNames as namedWorkloads } from "./histories/workload-options.ts";
import manifest from "../package.json" with { type: "json" };
import { courseIn } from "../test/built.ts";
import { checkLesson } from "../test/lessons.ts";
import { createTypeCheck } from "@lightcone/authoring/check";
import { formatProblem } from "@lightcone/authoring/course";

const fixtures = join(import.meta.dirname, "../../../packages/authoring/test/fixtures");

describe("the command", () => {
  const sound = join(fixtures, "broken-lessons");
  const lines = (text: string) => text.replace(/\n$/, "").split("\n");

  test("prints its help", async () => {
    expect(await courseIn(sound, ["help"])).toEqual({ status: 0, printed: lines(helpFor()) });
    expect(await courseIn(sound, ["check", "--help"])).toEqual({
      status: 0,
      printed: lines(helpFor("check")),
    });
    expect(await courseIn(sound, ["reproduce", "--help"])).toEqual({
      status: 0,
      printed: lines(helpFor("reproduce")),
    });
  });

  test("prints its version, also outside a course", async () => {
    expect(await courseIn(tmpdir(), ["--version"])).toEqual({ status: 0, printed: [manifest.version] });
  });

  test("lists all models and levels of histories in its help", () => {
    expect([namedModels, namedLevels, namedWorkloads]).toEqual([dataTypes, levelNames, workloadNames]);
  });

  test.each([
    [["check", "sound"], 'Unexpected argument "sound". To choose a lesson, write --lesson SLUG.'],
    [["check", "--all"], "Unknown option '--all'"],
    [["check", "--lessons", "--claims"], "Use only one of --lesson, --lessons, --claims and --claim."],
    [["check", "--lesson"], "Option '--lesson <value>' argument missing"],
  ])("rejects %j", async (args, mistake) => {
    const { status, printed } = await courseIn(sound, args);
    expect(status).toBe(2);
    expect(printed[0]).toContain(mistake);
    const section = lines(helpFor(args[0]));
    expect(printed.slice(-section.length)).toEqual(section);
  });

  test("lists the lessons if the chosen one does not exist", async () => {
    expect(await courseIn(sound, ["check", "--lesson", "sonud"])).toEqual({
      status: 2,
      printed: [expect.stringMatching(/^The course has no lesson "sonud"\. Its lessons are .*sound/)],
    });
  });

  test("checks every lesson that is named, and refuses an unknown one among them", async () => {
    const both = (first: string) => courseIn(sound, ["check", "--lesson", first, "--lesson", "broken-fence"]);
    expect((await both("broken-front-matter")).printed.filter((line) => line.startsWith("✗"))).toHaveLength(
      2,
    );
    expect((await both("sonud")).status).toBe(2);
  });

  test("needs a course in this folder or above", async () => {
    const { status, printed } = await courseIn(tmpdir(), ["check"]);
    expect(status).toBe(2);
    expect(printed[0]).toBe("There is no course.json in this folder or in the folders above it.");
  });

  test.each([
    ["the folder of the course", "content", "lessons/broken-fence"],
    ["a folder in it", "content/lessons/sound", "../../lessons/broken-fence"],
  ])("called in %s, it names files so that a terminal there can open them", async (_, folder, named) => {
    const { printed } = await courseIn(join(sound, folder), ["check", "--lesson", "broken-fence"]);
    expect(printed[2]).toMatch(`${named}/lesson.mdx:8:15  the id`);
  });

  test("checks lessons and claims separately or together", async () => {
    const checkedWith = async (...options: readonly string[]) => {
      const { printed } = await courseIn(join(fixtures, "claimed"), ["check", ...options]);
      return printed.flatMap((line) => /^[✓✗] (\S+)/.exec(line)?.[1] ?? []);
    };
    const lessons = await checkedWith("--lessons");
    const claims = await checkedWith("--claims");
    expect(lessons).toContain("dice");
    expect(claims).toEqual(["claims"]);
    expect(await checkedWith()).toEqual([...lessons, ...claims]);
  });

  test("does not pass if there is nothing to check", async () => {
    const { status, printed } = await courseIn(sound, ["check", "--claims"]);
    expect([status, printed[0]]).toEqual([2, expect.stringContaining("Nothing was checked")]);
  });

  test("finds the same problems from its build as from the sources", { tags: "deep" }, async () => {
    const bench = { root: sound, typeCheck: createTypeCheck(), stallSeconds: 60 };
    const lesson = { slug: "broken-throws", path: "lessons/broken-throws/lesson.mdx", formerSlugs: [] };
    const outcome = await checkLesson(bench, lesson);
    const problems = outcome.ok
      ? []
      : outcome.problems.map((problem) => ["", ...lines(formatProblem(problem))]);
    const { status, printed } = await courseIn(sound, ["check", "--lesson", lesson.slug]);
    expect([status, printed.slice(1)]).toEqual([1, problems.flat()]);
  });
});
