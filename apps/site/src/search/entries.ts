import { siteMessages, translator, type Translation } from "@lightcone/base";
import type { Lab, LessonIR, Week } from "@lightcone/mdx";
import { paragraphsOf } from "@lightcone/mdx/compile";
import type { Passage } from "@lightcone/mdx/load";
import { address } from "../address.ts";
import { formatDeadline } from "../assignments/deadline.tsx";
import type { ReadCourse } from "../content.ts";
import { passagesIn, usesOf } from "../passages.ts";
import {
  assignmentPath,
  labPath,
  lessonPath,
  aboutPage,
  type OtherPage,
  pageMessages,
  otherPagesOf,
  problemAnchor,
  termPath,
  weekPath,
} from "../pages.ts";
import type { Entry } from "./entry.ts";

const aliases: Partial<Record<OtherPage, readonly string[]>> = {
  "/review/": [
    "review",
    "revision",
    "exam",
    "exam questions",
    "exam practice",
    "practice",
    "practice questions",
    "quiz",
    "flashcards",
    "my mistakes",
    "my progress",
  ],
  "/syllabus/": ["deadlines", "due dates"],
  "/assignments/": ["homework", "hand in"],
  "/map/": ["map", "course map"],
  "/review/key-points/": ["key points", "takeaways", "cheat sheet"],
};

/** Everything that the search can find: definitions, sections, exercises and cells of lessons, labs, claims, and other pages. */
export function entriesOf(
  course: Pick<
    ReadCourse,
    "parts" | "labs" | "data" | "assignments" | "syllabus" | "textbooks" | "language" | "translation"
  >,
): Entry[] {
  const { parts, data, translation } = course;
  const t = translator(siteMessages, translation);
  const terms = [...data.definitions.values()].map(({ id, term, definition, source, language }): Entry => {
    const work = source === null ? undefined : data.works.get(source);
    const texts = work
      ? [definition, [work.authors.join(", "), work.title].filter(Boolean).join(": ")]
      : [definition];
    const [first] = usesOf(id, course);
    const introduction =
      first && address(lessonPath(first.lesson.slug)) + (first.section ? `#${first.section.id}` : "");
    return {
      kind: "term",
      url: address(termPath(id)),
      title: term,
      within: t("glossary"),
      texts,
      introduction,
      language,
    };
  });
  const claims = [...data.claims.values()].map(({ id, sentence, source }): Entry => {
    const url = address(`/claims/#claim-${id}`);
    const texts = [sentence, `${source.author}: ${source.title}`];
    return { kind: "claim", url, title: id, within: aboutPage("/claims/").title, texts };
  });
  const pages = otherPagesOf(course).map((path): Entry => {
    const { title, description } = aboutPage(path, translation);
    return {
      kind: "page",
      url: address(path),
      title,
      within: t("aboutCourse"),
      texts: [description],
      aliases: aliases[path],
      ...(translation && { language: t.mark(pageMessages[path][0]).lang }),
    };
  });
  const assignments = (course.assignments ?? []).map(({ id, title, summary = "", deadline }): Entry => {
    const searches = [t("assignmentSearches"), ...(deadline ? [t("deadlineSearches")] : [])].join();
    return {
      kind: "page",
      url: address(assignmentPath(id)),
      title,
      within: deadline
        ? t("due", { deadline: formatDeadline(deadline, t.mark("due").lang) })
        : t("assignments"),
      aliases: searches.split(/[,،、，]/),
      keywords: searches,
      texts: [summary],
      language: course.language,
    };
  });
  const weeks = (course.syllabus?.weeks ?? [])
    .flatMap((week, index) => entriesInWeek(week, index + 1, translation))
    .map((entry) => ({ ...entry, language: course.language }));
  const labs = course.labs.flatMap((lab) =>
    entriesInLab(lab, lab.reuse ? undefined : translation).map((entry) => ({
      ...entry,
      language: lab.language,
    })),
  );
  const lessons = parts.flatMap(({ title, lessons: own }) =>
    own.flatMap((lesson) =>
      entriesIn(lesson, title, data).map((entry) => ({ ...entry, language: lesson.language })),
    ),
  );
  return [...terms, ...lessons, ...labs, ...claims, ...pages, ...assignments, ...weeks];
}

function entriesIn(lesson: LessonIR, part: string, data: ReadCourse["data"]): Entry[] {
  const url = address(lessonPath(lesson.slug));
  const t = translator(siteMessages, lesson.translation);
  const passages = passagesIn(lesson, data);
  const textsIn = (isIn: (passage: Passage) => boolean) =>
    passages.filter((passage) => !passage.isFolded && isIn(passage)).map(({ text }) => text.trim());
  const inText = (section: string | null) =>
    textsIn((passage) => passage.part === null && passage.section === section);
  const inPart = (kind: "cell" | "exercise", id: string) =>
    textsIn(({ part }) => part?.kind === kind && part.id === id);
  const headings = new Map(lesson.headings.map(({ id, text }) => [id, text]));
  const sectionOf = (cell: string) =>
    headings.get(passages.find(({ part }) => part?.id === cell)?.section ?? "") ?? lesson.title;
  const within = lesson.title;
  return [
    { kind: "lesson", url, title: lesson.title, within: part, texts: [lesson.summary, ...inText(null)] },
    ...lesson.headings.map(({ id, text }): Entry => {
      // The id of a claim names its topic: `double-spend.race`.
      const keywords = passages.flatMap(({ section, claims }) => (section === id ? claims : [])).join(" ");
      return { kind: "lesson", url: `${url}#${id}`, title: text, within, texts: inText(id), keywords };
    }),
    ...lesson.exercises.map(({ id, title }): Entry => {
      const texts = inPart("exercise", id);
      return {
        kind: "lesson",
        url: `${url}#exercise-${id}`,
        title: t("exerciseTitle", { title }),
        within,
        texts,
        isExercise: true,
      };
    }),
    ...(lesson.drills ?? []).map(({ id, title }): Entry => {
      return {
        kind: "lesson",
        url: `${url}#drill-${id}`,
        title: t("drillTitle", { title }),
        within,
        texts: [],
        keywords: "drill",
        isExercise: true,
      };
    }),
    ...lesson.cells.map(({ id, title }): Entry => {
      const texts = inPart("cell", id);
      return { kind: "code", url: `${url}#cell-${id}`, title: title ?? sectionOf(id), within, texts };
    }),
  ];
}

function entriesInLab(
  { name, title, summary, overview, stages }: Lab,
  translation: Translation | undefined,
): Entry[] {
  const t = translator(siteMessages, translation);
  const url = address(labPath(name));
  const within = t("labTitle", { title });
  return [
    {
      kind: "lesson",
      url,
      title: within,
      within: t("labs"),
      texts: [summary, ...paragraphsOf(overview.text)],
    },
    ...stages.map(({ id, number, title, task }): Entry => ({
      kind: "page",
      url: `${url}#stage-${id}`,
      title: t("stageTitle", { number, title }),
      within,
      texts: paragraphsOf(task.text),
      keywords: `${within} ${name}`,
    })),
  ];
}

/** The answer notes are left out, because a result would give them away. */
function entriesInWeek(
  { title, problems = [], discussion = "" }: Week,
  number: number,
  translation: Translation | undefined,
): Entry[] {
  const t = translator(siteMessages, translation);
  const heading = t("weekTitle", { number, title });
  return [
    {
      kind: "page",
      url: address(weekPath(number)),
      title: heading,
      within: t("syllabus"),
      texts: [discussion],
    },
    ...problems.map(({ question }, index): Entry => ({
      kind: "page",
      url: address(`/syllabus/#${problemAnchor(number, index + 1)}`),
      title: t("problem", { number: `${number}.${index + 1}` }),
      within: heading,
      texts: [question],
    })),
  ];
}
