/** Short ways to write the texts of mistakes. */
import { soundCourse, type Texts } from "./mistake.ts";

type Files = Exclude<Texts, string>;

/** The file of the lesson. */
export const lesson = "lessons/clocks/lesson.mdx";

/** A lesson with this text before its body. */
export const lessonWith = (beginning: string, body = "\n\nText.\n"): Files => ({
  [lesson]: beginning + body,
});

/** A lesson with these lines of front matter. */
export const frontMatter = (...lines: readonly string[]): Files =>
  lessonWith(["---", ...lines, "---"].join("\n"));

/** The lines of sound front matter. */
export const title = "title: Clocks";
export const summary = "summary: Why clocks lie.";
export const objectives = "objectives: [read a clock]";
export const soundLesson = frontMatter(title, summary, objectives);

/** A block of code with this text after its backticks. */
export const block = (fence: string): string => `\`\`\`${fence}\n1;\n\`\`\`\n`;
export const cell = block("ts cell id=run");

export const slider = (attributes: string): string => `<Slider ${attributes} />`;
export const soundSlider = slider('name="delta" label="Delay" min={1} max={9} value={5}');

export const quiz = (items: string, attributes = "", ask = "Which one?\n\n"): string =>
  `<Quiz id="which"${attributes}>\n\n${ask}${items}\n\n</Quiz>`;
export const predict = (attributes = ""): string =>
  quiz("- [x] a\n- [ ] b", attributes).replaceAll("Quiz", "Predict");

export const head = "---\ntitle: Clocks\nsummary: Why clocks lie.\nobjectives:\n  - read\n---\n";
export const task = '<Exercise id="vote" title="Vote">\n\nWrite it.\n\n</Exercise>\n';

/** A lesson with an exercise. `files` are in the folder of the exercise; null removes one. */
export function exercise(files: Files, text = task): Files {
  const all = { "start.ts": "1;\n", "solution.ts": "2;\n", "test.ts": "judge({});\n", ...files };
  const inFolder = Object.entries(all).map(([name, content]) => [
    `lessons/clocks/exercises/vote/${name}`,
    content,
  ]);
  return { [lesson]: head + text, ...Object.fromEntries(inFolder) };
}

const edited =
  (file: string) =>
  (from: string, to: string): Files => ({ [file]: soundCourse[file]!.replace(from, to) });

/** Replaces a text in `course.json`. */
export const inCourse = edited("course.json");
/** Replaces a text in the bibliography. */
export const inBibliography = edited("bibliography.json");
/** Replaces a text in the glossary. */
export const inGlossary = edited("glossary.json");

/** The table of contents with a path through the course. */
export const path = (lessons: string, minutes = "9"): Files =>
  inCourse(
    "  ]\n}\n",
    `  ],\n  "paths": [\n    { "title": "Short", "summary": "Half.", "minutes": ${minutes}, "lessons": ${lessons} }\n  ]\n}\n`,
  );

/** A text in the encoding that Windows calls ANSI. */
export const inWindows1252 = (text: string): Uint8Array =>
  Uint8Array.from(text, (letter) => letter.charCodeAt(0));

/** The hints of all syntax errors. */
export const jsonHint =
  "Check the commas, double quotes and brackets here and just before. JSON allows no comma after the last value.";
export const yamlHint =
  "Write `key: value` or `- item` on each line, and indent with spaces. Put text with `:` or other special characters in double quotes.";
