import { courseWith, type Mistake, type Texts } from "./mistake.ts";

const lesson = "lessons/clocks/lesson.mdx";
const standard = 'import Model from "../../shared/model.mdx";\n\n<Model />\n';

/** A course whose lesson `clocks` has this text, beside the part `shared/model.mdx`. */
export const withPart = (part: string, text = standard, others: Exclude<Texts, string> = {}) => ({
  [lesson]: courseWith(text)[lesson]!,
  "shared/model.mdx": part,
  ...others,
});

const fixed = withPart("Nodes crash.");
const onlyText =
  "Move it into the lesson. A part has only text, because code and saved work belong to one lesson.";

const inPart = (name: string, part: string, message: string): Mistake => ({
  name,
  broken: withPart(part),
  fixed,
  message: `shared/model.mdx:${message}`,
});

const inLesson = (name: string, from: string, to: string, message: string): Mistake => ({
  name,
  broken: withPart("Nodes crash.", standard.replace(from, to), { ".private/model.mdx": "Secret." }),
  fixed,
  message,
});

export const sharedParts: readonly Mistake[] = [
  inPart(
    "broken MDX",
    "\uFEFFOne\r\n\r\n<br>",
    "3:1 the tag `<br>` is never closed — End it with a slash: `<br />`.",
  ),
  inPart(
    "an unknown work, below front matter",
    '---\ntitle: Model\n---\nSee <Cite id="flp58" />.',
    "4:5 there is no work `flp58` — Did you mean `flp85`? The works are in bibliography.json, bibliography.bib or bibliography.csl.json.",
  ),
  inPart(
    "a missing picture",
    "\n![A ring](ring.png)",
    "2:1 there is no picture `ring.png` — Correct the path, which begins at the folder of this file.",
  ),
  inPart(
    "a missing lesson",
    "[TCP](/lessons/tcp/)",
    "1:1 this link leads to a lesson `tcp`, which does not exist — Write `/lessons/SLUG/`, with a slug of course.json.",
  ),
  inPart(
    "a broken formula",
    "\n\n$\\fraq$",
    "3:2 KaTeX cannot typeset this formula: Undefined control sequence: \\fraq — Correct it. If the dollar sign does not begin a formula, write `\\$`.",
  ),
  {
    name: "a comment of MDX in Markdown",
    broken: withPart("", standard.replace(".mdx", ".md"), { "shared/model.md": "{/* secret */}" }),
    fixed: withPart("", standard.replace(".mdx", ".md"), { "shared/model.md": "<!-- secret -->" }),
    message:
      "shared/model.md:1:1 the page would show this private comment to everyone — Write `<!-- ... -->`, or convert the notes with `lightcone import FOLDER`.",
  },
  inPart("a cell", "```ts cell id=a\n1\n```", `1:1 a shared part cannot contain a cell — ${onlyText}`),
  inPart("an input", '<Toggle name="a" />', `1:1 a shared part cannot contain \`<Toggle>\` — ${onlyText}`),
  inPart("an export", "export const a = 1;", `1:1 a shared part cannot contain an export — ${onlyText}`),
  inPart(
    "a component",
    'import Dial from "./dial.tsx";',
    `1:1 a shared part cannot contain an import of anything but another part — ${onlyText}`,
  ),
  inPart(
    "a draft",
    "---\ndraft: true\n---\nExam.",
    "1:1 this file is a draft, but a lesson imports it — Remove `draft: true`, or the import.",
  ),
  inPart(
    "a cycle",
    'import Again from "./model.mdx";\n\n<Again />',
    "3:1 this part would contain itself: shared/model.mdx → shared/model.mdx — Remove one of these imports.",
  ),
  inLesson(
    "a missing part",
    "model.mdx",
    "modle.mdx",
    "7:1 there is no file `../../shared/modle.mdx` — Did you mean `../../shared/model.mdx`?",
  ),
  inLesson(
    "a part outside the course",
    "../shared",
    "../..",
    "7:1 a lesson cannot import `../../../model.mdx`, which is outside the folder of the course — Copy it to a folder of the course, such as `shared`.",
  ),
  inLesson(
    "a hidden part",
    "shared",
    ".private",
    "7:1 a lesson cannot import `../../.private/model.mdx`, which is hidden or installed — Copy it to a folder of the course, such as `shared`.",
  ),
  inLesson(
    "a named import",
    "Model",
    "{ Model }",
    '7:1 a shared part is imported as a whole, under one name — Write `import Name from "../../shared/model.mdx"`, and then `<Name />`.',
  ),
  inLesson(
    "an attribute",
    "<Model",
    '<Model n="3"',
    "9:1 the part `Model` takes no attributes and no content — Write `<Model />`.",
  ),
  inLesson(
    "a part in a sentence",
    "<Model",
    "See <Model",
    "9:5 `Model` cannot be inside a line of text — Write `<Model />` on a line of its own.",
  ),
  inLesson(
    "a part in a question",
    "<Model />",
    '<Quiz id="q">\n\nTrue?\n\n<Model />\n\n- [x] Yes\n- [ ] No\n\n</Quiz>',
    "13:1 `Model` cannot be inside a question — Move it before the question.",
  ),
];
