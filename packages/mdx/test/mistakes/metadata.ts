import type { Mistake } from "./mistake.ts";
import { frontMatter, lessonWith, objectives, soundLesson, summary, title, yamlHint } from "./texts.ts";

export const metadata: readonly Mistake[] = [
  {
    name: "no front matter",
    broken: lessonWith("", "Text.\n"),
    fixed: soundLesson,
    message:
      "1:1 the lesson has no front matter — Begin the file with `---`, the lines `title:` and `summary:`, and another `---`.",
  },
  {
    name: "no line before the front matter",
    broken: lessonWith([title, summary, objectives, "---"].join("\n")),
    fixed: soundLesson,
    message: "1:1 there is no line `---` before the front matter — Write it above this line.",
  },
  {
    name: "no line after the front matter",
    broken: lessonWith(["---", title, summary, objectives].join("\n")),
    fixed: soundLesson,
    message:
      "1:1 the front matter is not closed — Begin the file with `---`, the lines `title:` and `summary:`, and another `---`.",
  },
  {
    name: "text before the front matter",
    broken: lessonWith("Clocks\n\n---\n" + [title, summary, objectives, "---"].join("\n")),
    fixed: soundLesson,
    message:
      "1:1 there is text before the front matter — Move it below the front matter, which begins on line 3.",
  },
  {
    name: "a long dash before the front matter",
    broken: lessonWith("—\n" + [title, summary, objectives, "---"].join("\n")),
    fixed: soundLesson,
    message: "1:1 the front matter does not begin with `---` — Write three hyphens and nothing else.",
  },
  {
    name: "a long dash after the front matter",
    broken: lessonWith("---\n" + [title, summary, objectives, "—-"].join("\n")),
    fixed: soundLesson,
    message: "5:1 the front matter is not closed — Write this line as `---`: three hyphens and nothing else.",
  },
  {
    name: "plus signs around the front matter",
    broken: lessonWith("+++\n" + [title, summary, objectives, "+++"].join("\n")),
    fixed: soundLesson,
    message: "1:1 the front matter does not begin with `---` — Write three hyphens and nothing else.",
  },
  {
    name: "an empty file",
    broken: lessonWith("", ""),
    fixed: soundLesson,
    message:
      "1:1 the file is empty — Begin the file with `---`, the lines `title:` and `summary:`, and another `---`.",
  },
  {
    name: "a fence of Markdown around the lesson",
    broken: lessonWith(
      "```mdx\n" + ["---", title, summary, objectives, "---"].join("\n"),
      "\n\nText.\n```\n",
    ),
    fixed: soundLesson,
    message:
      "1:1 a fence of Markdown is around the lesson — Remove this line, and the last one with the same characters.",
  },
  {
    name: "empty front matter",
    broken: frontMatter(""),
    fixed: soundLesson,
    message:
      "2:1 the front matter must be keys with values, but it is empty — Write the keys title, summary and objectives, one per line.",
  },
  {
    name: "`summary` with a typing mistake",
    broken: frontMatter(title, "sumary: Why clocks lie.", objectives),
    fixed: soundLesson,
    message:
      "3:1 unknown key `sumary` — Did you mean `summary`? Possible names are title, summary, objectives, needs, formerAnchors and draft.",
  },
  {
    name: "`description` in place of `summary`",
    broken: frontMatter(title, "description: Why clocks lie.", objectives),
    fixed: soundLesson,
    message:
      "3:1 unknown key `description` — Did you mean `summary`? Possible names are title, summary, objectives, needs, formerAnchors and draft.",
  },
  {
    name: "`title` with a capital letter",
    broken: frontMatter("Title: Clocks", summary, objectives),
    fixed: soundLesson,
    message:
      "2:1 unknown key `Title` — Did you mean `title`? Possible names are title, summary, objectives, needs, formerAnchors and draft.",
  },
  {
    name: "a key that does not exist",
    broken: frontMatter(title, summary, objectives, "layout: post"),
    fixed: soundLesson,
    message:
      "5:1 unknown key `layout` — Possible names are title, summary, objectives, needs, formerAnchors and draft.",
  },
  {
    name: "a missing key",
    broken: frontMatter(title, objectives),
    fixed: soundLesson,
    message:
      "2:1 the key `summary` is missing — Write `summary: ...` with one sentence for the table of contents.",
  },
  {
    name: "a key without a value",
    broken: frontMatter("title:", summary, objectives),
    fixed: soundLesson,
    message: "2:1 `title` must be text, but it is empty — Write `title: ...` with the lesson's name.",
  },
  {
    name: "a number as title",
    broken: frontMatter("title: 1984", summary, objectives),
    fixed: frontMatter('title: "1984"', summary, objectives),
    message: '2:1 `title` must be text, but it is the number 1984 — Write it in double quotes: `"1984"`.',
  },
  {
    name: "a colon in the title",
    broken: frontMatter("title: Time: what it is", summary, objectives),
    fixed: frontMatter('title: "Time: what it is"', summary, objectives),
    message: `2:8 this is not YAML: Nested mappings are not allowed in compact mappings — ${yamlHint}`,
  },
  {
    name: "a colon in an objective",
    broken: frontMatter(title, summary, "objectives:", "  - explain: why"),
    fixed: frontMatter(title, summary, "objectives:", '  - "explain: why"'),
    message:
      "5:5 `objectives[0]` must be text, but it is keys with values — Write text with a colon in double quotes.",
  },
  {
    name: "a number sign in the title",
    broken: frontMatter("title: Clock #1", summary, objectives),
    fixed: frontMatter('title: "Clock #1"', summary, objectives),
    message: "2:14 YAML reads the text after this `#` as a comment — Write the whole text in double quotes.",
  },
  {
    name: "a number sign at the beginning of a long summary",
    broken: frontMatter(title, "summary: #1 is the clock", "  that lies.", objectives),
    fixed: frontMatter(title, 'summary: "#1 is the clock', '  that lies."', objectives),
    message: "3:10 YAML reads the text after this `#` as a comment — Write the whole text in double quotes.",
  },
  {
    name: "an ampersand at the beginning of the title",
    broken: frontMatter("title: &mut and clocks", summary, objectives),
    fixed: frontMatter('title: "&mut and clocks"', summary, objectives),
    message: "2:8 YAML drops a first word that begins with `&` — Write the whole text in double quotes.",
  },
  {
    name: "an exclamation mark at the beginning of an objective",
    broken: frontMatter(title, summary, "objectives:", "  - !ready means wait"),
    fixed: frontMatter(title, summary, "objectives:", '  - "!ready means wait" #1', "  - wait # a comment"),
    message: "5:5 YAML drops a first word that begins with `!` — Write the whole text in double quotes.",
  },
  {
    name: "an item that is indented too far",
    broken: frontMatter(title, summary, "objectives:", "  - read a clock", "    - set a clock"),
    fixed: frontMatter(title, summary, "objectives:", "  - read a clock", "    and set it"),
    message:
      "6:5 YAML joins this line to the text above it — Align it with the other keys or items. If it continues the text, write the whole text in double quotes.",
  },
  {
    name: "an indented key without a space",
    broken: frontMatter(title, summary, "  draft:false", objectives),
    fixed: frontMatter(title, "summary: >", "  Clock #1", "  draft:false", objectives),
    message:
      "4:3 YAML joins this line to the text above it — Align it with the other keys or items. If it continues the text, write the whole text in double quotes.",
  },
  {
    name: "three dots between keys",
    broken: frontMatter(title, "...", summary, objectives),
    fixed: soundLesson,
    message: `4:1 this is not YAML: A second document begins here — ${yamlHint}`,
  },
  {
    name: "code at the beginning of the title",
    broken: frontMatter("title: `Date` lies", summary, objectives),
    fixed: frontMatter('title: "`Date` lies"', summary, objectives),
    message: `2:8 this is not YAML: Plain value cannot start with reserved character \` — ${yamlHint}`,
  },
  {
    name: "bold text at the beginning of the title",
    broken: frontMatter("title: **Clocks** lie", summary, objectives),
    fixed: frontMatter('title: "**Clocks** lie"', summary, objectives),
    message: `2:19 this is not YAML: Unexpected word or character — ${yamlHint}`,
  },
  {
    name: "a bracket at the beginning of the title",
    broken: frontMatter("title: [1] Clocks", summary, objectives),
    fixed: frontMatter('title: "[1] Clocks"', summary, objectives),
    message: `2:12 this is not YAML: Unexpected word or character — ${yamlHint}`,
  },
  {
    name: "text after a quoted word",
    broken: frontMatter('title: "Now" is late', summary, objectives),
    fixed: frontMatter('title: "\\"Now\\" is late"', summary, objectives),
    message: `2:14 this is not YAML: Unexpected word or character — ${yamlHint}`,
  },
  {
    name: "an apostrophe in single quotes",
    broken: frontMatter("title: 'It's late'", summary, objectives),
    fixed: frontMatter('title: "It\'s late"', summary, objectives),
    message: `2:12 this is not YAML: Unexpected word or character — ${yamlHint}`,
  },
  {
    name: "a quote that is never closed",
    broken: frontMatter('title: "Clocks', summary, objectives),
    fixed: frontMatter('title: "Clocks"', summary, objectives),
    message: `4:27 this is not YAML: Missing closing "quote — ${yamlHint}`,
  },
  {
    name: "a tab before an item",
    broken: frontMatter(title, summary, "objectives:", "\t- read a clock", "\t- set a clock"),
    fixed: frontMatter(title, summary, "objectives:", "  - read a clock", "  - set a clock"),
    message: `5:1 this is not YAML: Tabs are not allowed as indentation — ${yamlHint}`,
  },
  {
    name: "no space after a colon",
    broken: frontMatter("title:Clocks", summary, objectives),
    fixed: soundLesson,
    message: `2:1 this is not YAML: Implicit keys need to be on a single line — ${yamlHint}`,
  },
  {
    name: "an equals sign in place of a colon",
    broken: frontMatter("title = Clocks", summary, objectives),
    fixed: soundLesson,
    message: `2:1 this is not YAML: Implicit keys need to be on a single line — ${yamlHint}`,
  },
  {
    name: "a list on the line of its key",
    broken: frontMatter(title, summary, "objectives: - read a clock"),
    fixed: frontMatter(title, summary, "objectives:", "  - read a clock"),
    message: `4:13 this is not YAML: Unexpected word or character — ${yamlHint}`,
  },
  {
    name: "items without a space",
    broken: frontMatter(title, summary, "objectives:", "  -read a clock", "  -set a clock"),
    fixed: frontMatter(title, summary, "objectives:", "  - read a clock", "  - set a clock"),
    message:
      "4:1 `objectives` must be a list, but it is text — Write `objectives:` and under it one line `  - ...` for each thing that the reader will be able to do.",
  },
  {
    name: "items with asterisks",
    broken: frontMatter(title, summary, "objectives:", "  * read a clock", "  * set a clock"),
    fixed: frontMatter(title, summary, "objectives:", "  - read a clock", "  - set a clock"),
    message: `5:3 this is not YAML: Alias cannot be an empty string — ${yamlHint}`,
  },
  {
    name: "items that are not below each other",
    broken: frontMatter(title, summary, "objectives:", "  - read a clock", " - set a clock"),
    fixed: frontMatter(title, summary, "objectives:", "  - read a clock", "  - set a clock"),
    message: `6:1 this is not YAML: A block sequence may not be used as an implicit map key — ${yamlHint}`,
  },
  {
    name: "a list that is never closed",
    broken: frontMatter(title, summary, "objectives: [read a clock"),
    fixed: soundLesson,
    message: `4:26 this is not YAML: Flow sequence in block collection must be sufficiently indented and end with a ] — ${yamlHint}`,
  },
  {
    name: "text in place of a list",
    broken: frontMatter(title, summary, "objectives: read a clock"),
    fixed: soundLesson,
    message:
      "4:1 `objectives` must be a list, but it is text — Write `objectives:` and under it one line `  - ...` for each thing that the reader will be able to do.",
  },
  {
    name: "an indented key",
    broken: frontMatter(title, " summary: Why clocks lie.", objectives),
    fixed: soundLesson,
    message: `2:8 this is not YAML: Nested mappings are not allowed in compact mappings — ${yamlHint}`,
  },
  {
    name: "a long summary without indentation",
    broken: frontMatter(title, "summary: Why clocks lie", "and how much.", objectives),
    fixed: frontMatter(title, "summary: Why clocks lie", "  and how much.", objectives),
    message: `4:1 this is not YAML: Implicit keys need to be on a single line — ${yamlHint}`,
  },
  {
    name: "a comment with two slashes",
    broken: frontMatter("// the first lesson", title, summary, objectives),
    fixed: frontMatter("# the first lesson", title, summary, objectives),
    message: `2:1 this is not YAML: Implicit keys need to be on a single line — ${yamlHint}`,
  },
  {
    name: "the same key twice",
    broken: frontMatter(title, "title: Time", summary, objectives),
    fixed: soundLesson,
    message: "3:1 this key occurs twice — Remove one of the two.",
  },
  {
    name: "a merge conflict",
    broken: frontMatter(
      title,
      "<<<<<<< HEAD",
      summary,
      "=======",
      "summary: Other.",
      ">>>>>>> other",
      objectives,
    ),
    fixed: soundLesson,
    message: `3:1 this is not YAML: Implicit keys need to be on a single line — ${yamlHint}`,
  },
  {
    name: "a former anchor that leads nowhere",
    broken: lessonWith(
      ["---", title, summary, objectives, "formerAnchors:", "  old: nwe", "---"].join("\n"),
      "\n\n## New\n",
    ),
    fixed: lessonWith(
      ["---", title, summary, objectives, "formerAnchors:", "  old: new", "---"].join("\n"),
      "\n\n## New\n",
    ),
    message:
      "6:1 no heading has the anchor `nwe` — Did you mean `new`? Write the anchor of a heading in this lesson.",
  },
];
