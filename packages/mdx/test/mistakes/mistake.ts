/** A mistake of an author, the one message that it must produce, and the text after the author has followed its advice. */
export type Mistake = {
  readonly name: string;
  /** The text of the lesson `clocks` below its front matter, from line 7; or files of the course. */
  readonly broken: Texts;
  readonly fixed: Texts;
  /** `line:column message — hint`; before it, the file if that is not the lesson `clocks`. */
  readonly message: string;
};

export type Texts = string | Readonly<Record<string, string | Uint8Array | null>>;

/** The files of a course without mistakes. Those of a mistake replace them; null removes one. */
export const soundCourse: Readonly<Record<string, string>> = {
  "course.json": `{
  "title": "A course",
  "description": "Made for tests.",
  "repository": "https://example.org/course",
  "reportUrl": "https://example.org/report",
  "parts": [
    {
      "title": "Part",
      "summary": "All.",
      "lessons": [
        { "slug": "clocks", "path": "lessons/clocks/lesson.mdx" },
        { "slug": "raft", "path": "lessons/raft/lesson.mdx" }
      ]
    }
  ]
}
`,
  "lessons/raft/lesson.mdx": "---\ntitle: Raft\nsummary: S\nobjectives: [one]\n---\n\n## Elections\n",
  "bibliography.json": `{
  "flp85": {
    "authors": ["Michael Fischer"],
    "title": "Impossibility",
    "venue": "Journal of the ACM 32(2)",
    "year": 1985
  }
}
`,
  "glossary.json": `{
  "quorum": { "term": "quorum", "definition": "Enough nodes.", "source": "flp85" }
}
`,
};

/** No file of the sound course is replaced. */
export const sound: Texts = {};

const frontMatter = "---\ntitle: Clocks\nsummary: S\nobjectives:\n  - one\n---\n";

/** All files of a course with these texts. */
export function courseWith(texts: Texts): Readonly<Record<string, string | Uint8Array | null>> {
  const lesson = {
    "lessons/clocks/lesson.mdx": frontMatter + (typeof texts === "string" ? texts : "Text.\n"),
  };
  return { ...soundCourse, ...lesson, ...(typeof texts === "string" ? {} : texts) };
}
