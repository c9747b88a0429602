import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { onTestFinished } from "vitest";
import { built } from "./built.ts";

type Contents = Record<string, string | Buffer>;
type Part = { title: string; lessons: { slug: string }[] };

const table = {
  title: "Course",
  description: "A course.",
  parts: [{ title: "Start", summary: "The start.", lessons: [{ slug: "start", path: "start.md" }] }],
};

/** A folder `notes` with these files, beside a folder `course`. All paths are from `notes`. */
export function notesWith(files: Contents) {
  const top = mkdtempSync(join(tmpdir(), "my notes "));
  onTestFinished(() => rmSync(top, { recursive: true }));
  const pathOf = (name: string) => join(top, "notes", name);
  const read = (name: string) => readFileSync(pathOf(name), "utf8");
  function write(contents: Contents) {
    for (const [name, content] of Object.entries(contents)) {
      mkdirSync(dirname(pathOf(name)), { recursive: true });
      writeFileSync(pathOf(name), content);
    }
  }
  async function lightcone(...args: string[]) {
    let printed = "";
    const status = await built.main(args, {
      cwd: pathOf("../course"),
      print: (text) => void (printed += text),
    });
    return { status, printed };
  }
  write({
    "../course/course.json": JSON.stringify(table, null, 2),
    "../course/start.md": "# Start",
    ...files,
  });
  return {
    pathOf,
    read,
    write,
    import: (folder = "../notes", ...options: string[]) => lightcone("import", folder, ...options),
    copy: (name: string) => read(`../course/imported/notes/${name}`),
    /** The text of all files in a folder. */
    everythingIn: (folder: string) =>
      readdirSync(pathOf(folder), { recursive: true, encoding: "utf8" })
        .flatMap((name) => (statSync(pathOf(join(folder, name))).isFile() ? [read(join(folder, name))] : []))
        .join("\n"),
    /** The imported parts, each as its title and its slugs. */
    outline: () =>
      (JSON.parse(read("../course/course.json")) as { parts: Part[] }).parts
        .slice(1)
        .map(({ title, lessons }) => `${title}: ${lessons.map(({ slug }) => slug).join(" ")}`),
  };
}
