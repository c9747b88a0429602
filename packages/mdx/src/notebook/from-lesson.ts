/** Makes a notebook from a lesson, for "Open in notebook". */
import { parseCell } from "@lightcone/cells";
import { mentionsAsText, type Mentioned } from "../exercises/mentions-as-text.ts";
import { targetKey } from "../model/addresses.ts";
import type { LessonExercise, LessonIR, LessonQuestion } from "../model/ir.ts";
import { fenced, piecesOf, textBreak } from "./fences.ts";
import { attributeOf } from "./loose-tags.ts";
import { notationWriter } from "./lesson-notation.ts";
import { looseBlocks } from "./loose.ts";
import type { NotebookDocument } from "./types.ts";
import { writeBlock } from "./write.ts";

/**
 * Cells and inputs stay as they are. Citations and terms become text, drawings become their descriptions, and questions
 * and outcomes get a folded answer. An exercise becomes its task and a cell with its id. Extras become ordinary text.
 * Private notes are left out, also in a preview, because a notebook can be shared. `credit` is Markdown that follows the text.
 */
export function notebookOfLesson(shown: LessonIR, names: Mentioned, credit = ""): NotebookDocument {
  const lesson = omitNotes(shown);
  const { title, summary, objectives, body, slug, targets = {} } = lesson;
  const writeNotation = notationWriter(lesson);
  const fileOf = fileFinder(lesson);
  const written = new Set(lesson.addresses.map(({ url }) => url));
  const pieces = piecesOf(body + credit).map(({ text, cell }) => {
    if (cell !== null) return text;
    const plain = mentionsAsText(
      writeNotation(withoutQuestions(text, lesson.questions)),
      names,
      lesson.translation,
    )
      .replace(/\[([^[\]]*)\]\(#reference-[^)]*\)/g, "$1")
      .replace(/^( *<Takeaways)\s+ends\s*>/gm, "$1>")
      .replace(elementOf("Outcome"), '<Question ask="What happens?">$3</Question>')
      .replaceAll("](#", `](/lessons/${slug}/#`)
      .replace(/<img\s[^<>]*>/g, (tag) => {
        const url = attributeOf(tag, "src");
        const isLinked = written.has(url); // otherwise the tag is in a listing
        return isLinked ? `![${attributeOf(tag, "alt").replace(/[[\]]/g, "")}](<${url}>)` : tag;
      })
      .replace(
        /(!?)\[([^[\]]*)\]\((?:<([^<>]*)>|([^\s()]+))[^()]*\)/g,
        (whole, mark: string, label: string, long?: string, url: string = long!) => {
          const kind = mark === "" ? "link" : "medium";
          const file = fileOf(`${kind} ${url}`);
          const target = [url, encodeURI(url)]
            .map((url) => targets[targetKey({ file, kind, url })])
            .find(Boolean);
          return target === undefined
            ? whole
            : target.url === null
              ? label
              : `${mark}[${label}](${target.url})`;
        },
      );
    return `${withoutExercises(withoutDrills(plain, lesson), lesson)}\n\n${textBreak}`;
  });
  return {
    title,
    ...(summary !== "" && { summary }),
    ...(objectives.length > 0 && { objectives }),
    blocks: looseBlocks(pieces.join("\n\n")).blocks,
  };
}

/** Only the text is replaced, because the course has completed the rest since, for example with the targets of links. */
function omitNotes(lesson: LessonIR): LessonIR {
  if (lesson.withoutNotes === undefined) return lesson;
  const { notation: _, ...rest } = lesson;
  const { title, summary, body, tree, addresses, notation } = lesson.withoutNotes;
  return { ...rest, title, summary, body, tree, addresses, ...(notation && { notation }) };
}

/** Gives the file of each address in the order of the text. In a shared part, the same path means another file. */
function fileFinder({ file, addresses }: LessonIR): (kindAndUrl: string) => string {
  const files = new Map(addresses.map(({ kind, url }) => [`${kind} ${url}`, [] as string[]]));
  for (const address of addresses) files.get(`${address.kind} ${address.url}`)!.push(address.file);
  return (kindAndUrl) => {
    const waiting = files.get(kindAndUrl) ?? [];
    return (waiting.length > 1 ? waiting.shift() : waiting[0]) ?? file;
  };
}

const elementOf = (names: string) =>
  new RegExp(`^ *(<(${names})\\s(?:"[^"]*"|[^">])*)(?:(?<=/)>|>([^]*?)</\\2>)`, "gm");

const withoutQuestions = (text: string, questions: readonly LessonQuestion[]) =>
  text.replace(elementOf("Quiz|Predict"), (whole, tag: string) => {
    const question = questions.find(({ id }) => id === attributeOf(tag, "id"));
    return question === undefined ? whole : questionText(question);
  });

const item = (mark: string, text: string) =>
  `${mark} ${text.trim().replace(/\n(?=.)/g, `\n${" ".repeat(mark.length + 1)}`)}`;

function questionText({ kind, ask, options, why, range, shuffledOrder }: LessonQuestion): string {
  const labels = (shuffledOrder?.map((index) => options[index]!) ?? options).map(({ label }) => label);
  const offered = kind === "number" ? [] : kind === "order" ? labels.sort() : labels;
  const unit = range?.unit ? ` ${range.unit}` : "";
  const answers = options.map(({ label, isRight, why: reason }, index) =>
    kind === "order"
      ? item(`${index + 1}.`, `${label}\n\n${reason}`)
      : item("-", `**${isRight ? "Right" : "Wrong"}:** ${label}${unit}\n\n${reason}`),
  );
  const folded = ['<Question ask="What is your answer, and why?">', ...answers, why, "</Question>"];
  return [ask, offered.map((label) => item("-", label)).join("\n"), ...folded].filter(Boolean).join("\n\n");
}

const withoutDrills = (text: string, { slug, drills = [] }: LessonIR) =>
  text.replace(elementOf("Drill"), (whole, tag: string) => {
    const drill = drills.find(({ id }) => id === attributeOf(tag, "id"));
    if (drill === undefined) return whole;
    return `**Practice:** [${drill.title.replace(/[[\]<{*_$\\]/g, "\\$&")}](/lessons/${slug}/#drill-${drill.id})`;
  });

const withoutExercises = (text: string, { exercises }: LessonIR) =>
  text.replace(elementOf("Exercise"), (whole, tag: string, _, task: string = "") => {
    const exercise = exercises.find(({ id }) => id === attributeOf(tag, "id"));
    return exercise === undefined
      ? whole
      : exerciseText(exercise, task.trim(), isNeeded(exercise, exercises));
  });

/** Other cells cannot use a name that two cells define. So if other code needs the solution, the starter code is only a listing. */
function exerciseText(
  { id, title, seed, budget, start, solution, usedBy }: LessonExercise,
  task: string,
  isSolved: boolean,
): string {
  const source = (isSolved ? solution : start).text.trimEnd();
  const attributes = { id, seed, budget, expectThrows: null, expectError: null };
  const cell = writeBlock({
    kind: "code",
    source,
    ...attributes,
    ...(isSolved ? { title: `Solution: ${title}`, isFolded: true } : { title }),
  });
  const note =
    "Later cells need an answer, so the folded cell below contains the solution. To try it yourself, replace the solution with this starter code:";
  const starter = isSolved ? [note, fenced("ts", start.text.trimEnd())] : [];
  const unsolved =
    !isSolved && usedBy.length > 0
      ? ["Later cells use this code, so write your answer here before you run them."]
      : [];
  return [`**Exercise: ${title}**`, task, ...starter, ...unsolved, cell].join("\n\n");
}

/** Whether a cell uses the solution, or another exercise uses a name that the starter code lacks. Never if it is graded. */
function isNeeded(exercise: LessonExercise, all: readonly LessonExercise[]): boolean {
  if (exercise.isGraded) return false;
  const given = namesIn(exercise.start.text, "declares");
  const missing = namesIn(exercise.solution.text, "declares").filter((name) => !given.includes(name));
  const used = all.flatMap((other) => (other === exercise ? [] : namesIn(other.start.text, "references")));
  return exercise.usedBy.length > 0 || missing.some((name) => used.includes(name));
}

function namesIn(source: string, kind: "declares" | "references"): readonly string[] {
  const parsed = parseCell(source);
  return parsed.ok ? parsed.cell[kind].map(({ name }) => name) : [];
}
