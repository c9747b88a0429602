import type { CourseFolder } from "../../src/files/course-folder.ts";
import { loadWhole, openCourse, type ParseMemory } from "../../src/load.ts";
import type { LessonReading } from "../../src/lesson/parse-lesson.ts";
import { courseWith, type Texts } from "./mistake.ts";

const readings = new Map<string, LessonReading>();

/** Parses each lesson once, because most mistakes have their other lessons in common. */
const parseOnce: ParseMemory = (texts, parse) => {
  const key = JSON.stringify(texts);
  const reading = readings.get(key) ?? parse();
  readings.set(key, reading);
  return reading;
};

/** The problems of a course with these texts, in the form of `Mistake.message`. Nothing is written to a disk. */
export async function problemsWith(texts: Texts): Promise<readonly string[]> {
  const files = Object.entries(courseWith(texts)).flatMap(([path, text]) =>
    text === null ? [] : [[path, text] as const],
  );
  const contents = new Map(files);
  const folder: CourseFolder = {
    path: "",
    nameOf: (path) => path,
    pathOf: (name) => name,
    hasFile: async (path) => contents.has(path),
    locate: async (path) => ({ realPath: `/${path}`, bytes: 0 }),
    async read(path) {
      const content = contents.get(path) ?? null;
      return typeof content === "string" ? new TextEncoder().encode(content) : content;
    },
    list: async (path) =>
      [...contents.keys()].filter((file) => file.startsWith(path === "" ? "" : `${path}/`)).sort(),
  };
  const loaded = await loadWhole(openCourse(folder, parseOnce));
  if (loaded.ok) return [];
  return loaded.problems.map(({ file, line, column, message, hint }) => {
    const place = file === "lessons/clocks/lesson.mdx" ? "" : `${file}:`;
    return `${place}${line}:${column} ${message} — ${hint}`;
  });
}
