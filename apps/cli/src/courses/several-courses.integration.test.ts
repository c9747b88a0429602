/** The commands in a site with several courses. The proof of the package builds such a site and uses it in a browser. */
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { built } from "../../test/built.ts";

let top: string;
beforeEach(async () => {
  top = await mkdtemp(join(tmpdir(), "school "));
  await lightcone("new course basics");
  await lightcone("new course advanced");
});
afterEach(() => rm(top, { recursive: true }));

/** The exit status, and the output. */
async function lightcone(command: string, folder = ".") {
  let printed = "";
  const status = await built.main(command.split(" "), {
    cwd: join(top, folder),
    print: (text) => void (printed += text),
  });
  return `${status} ${printed}`;
}
const change = async (file: string, from: string, to: string) =>
  writeFile(join(top, file), (await readFile(join(top, file), "utf8")).replace(from, to));

test("the courses share the files for npm and git", async () => {
  expect((await readdir(top)).sort().join(" ")).toBe(
    ".github .gitignore .lightcone .vscode advanced basics courses.json package.json",
  );
  expect(await readdir(join(top, "basics"))).not.toContain("package.json");
});

test("a command finds its course by the option, the lesson or the current folder", async () => {
  await writeFile(
    join(top, "courses.json"),
    '\uFEFF{"title":"T",\r\n"courses":["basics","advanced"]}',
    "utf16le",
  );
  expect(await lightcone("new lesson Clocks --course=advanced/")).toContain(
    "0 Created advanced/lessons/clocks/",
  );
  expect(await lightcone("new exercise clocks One")).toContain(
    "0 Created the files in advanced/lessons/clocks/",
  );
  expect(await lightcone("new lesson Clocks", "basics")).toContain("0 Created lessons/clocks/");
});

test.each([
  ["new lesson Clocks", "Add --course NAME, with one of basics, advanced."],
  ["check --course basic", 'The site has no course "basic".'],
  ["check --course", "The name is missing"],
  ["check --lesson none", 'No course of this site has a lesson "none".'],
  ["new course Basics", 'The site already has a course "basics".'],
  ["new third", "npx --no lightcone new course NAME"],
  ["receipt none.json", "there is no such file"],
  ["build --base /a/..", "--base must be like /course"],
])("%s is refused with the reason", async (command, reason) => {
  expect(await lightcone(command)).toMatch(new RegExp(`^2 .*${reason}`));
});

test.each([
  ["courses.json", '"advanced"', '"basics"', 'courses.json:5:5  "basics" is listed twice'],
  ["courses.json", '"advanced"', '"other"', "courses.json:5:5  there is no file other/course.json"],
  ["courses.json", '"advanced"', '"../advanced"', "Write the name of a folder beside courses.json"],
  ["advanced/course.json", '"advanced"', '"basics"', 'both have the id "basics"'],
  ["advanced/course.json", '"Advanced"', '"Basics"', 'both have the title "Basics"'],
  ["advanced/course.json", '"advanced"', '"A b"', "advanced/course.json:3:"],
])("check and build report the same mistake if in %s, %s becomes %s", async (file, from, to, message) => {
  await change(file, from, to);
  const printed = await lightcone("check");
  expect([printed[0], printed]).toEqual(["1", expect.stringContaining(message)]);
  const withoutVerdicts = printed
    .slice(2)
    .replace(/^(?:[✓✗-] .*|\w+:)$/gm, "")
    .trim();
  expect(await lightcone("build")).toBe(`1 ${withoutVerdicts}\n`);
});

test("only one course may keep the saved work of a site without ids", async () => {
  await change("basics/course.json", '"id": "basics",', "");
  expect(await lightcone("new course third")).toMatch(/^0 /);
  await change("advanced/course.json", '"id": "advanced",', "");
  expect(await lightcone("check")).toContain("both have no id, so their readers' saved work would mix");
});

test("receipts go to the course that they name", async () => {
  const released = join(
    import.meta.dirname,
    "../../../../packages/authoring/test/fixtures/released/receipts/receipt-method-sell-once.json",
  );
  const receipt = JSON.parse(await readFile(released, "utf8"));
  await lightcone("new lesson Method --course advanced");
  await writeFile(join(top, "advanced/lessons/method/lesson.mdx"), "This lesson has no title.");
  await mkdir(join(top, "class"));
  for (const course of ["Basics", "Advanced", "Other"])
    await writeFile(join(top, `class/receipt-${course}.json`), JSON.stringify({ ...receipt, course }));
  expect(await lightcone("receipt class/receipt-Basics.json")).toContain("no exercise");
  expect(await lightcone("receipt class/receipt-Advanced.json")).toContain("advanced/lessons/method");
  expect(await lightcone("receipt class/receipt-Other.json")).toContain("names no course of this site");
  expect(await lightcone("grade class")).toContain("has receipts of several courses: basics, advanced");
});
