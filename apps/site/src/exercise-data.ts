/** Exercises and questions in the form that the page needs: with HTML for Markdown, and with the reasons why wrong answers fail. */
import {
  inOneLanguage,
  languageMarkOf,
  phraseText,
  sceneMessages,
  siteMessages,
  translator,
  type Translator,
  type TaskRules,
} from "@lightcone/base";
import { listPresumedCode } from "@lightcone/cells/exercises";
import type { ExerciseData, QuestionData } from "@lightcone/components";
import {
  findFeedbackSource,
  findPreviousStep,
  type LessonExercise,
  type LessonIR,
  type LessonQuestion,
  type Mentioned,
  mentionsAsText,
  publishedSolution,
} from "@lightcone/mdx";
import { markdownHtml } from "@lightcone/mdx/compile";
import { address } from "./address.ts";
import { course, type RecordedVerdicts, recordedVerdicts } from "./content.ts";
import { memory } from "./memory.ts";
import { assignmentPath } from "./pages.ts";

const converted = memory<string>();

/** The HTML of a hint, an option or another text in this file of a lesson. Most of them stay the same while the lesson is edited. */
export const asideHtml = (text: string, file: string, { targets, notation, format, translation }: LessonIR) =>
  converted(
    `${file} ${text}`,
    JSON.stringify([targets, notation, format, translation?.lang, translation?.areas["text"]]),
    () => markdownHtml(text, { file, ...(targets && { targets }), notation, format, translation, address }),
  );

/** These texts are data, so that pages without graded exercises do not load them. */
const gradedNote = (
  { finalTest }: LessonExercise,
  isAssigned: boolean,
  isEmbedded: boolean,
  t: Translator<typeof siteMessages>,
) =>
  [
    t("graded"),
    isAssigned ? t(isEmbedded ? "handInFromEmbed" : "handInAssignment") : t("handInReceipt"),
    ...(finalTest ? [t("finalTest")] : []),
  ].join(" ");

function wordRules({ limits, checks }: TaskRules, { translation }: LessonIR) {
  const t = translator(sceneMessages, translation);
  const worded = limits.map((sentences) => {
    if (sentences.every((one) => typeof one === "string")) return { text: sentences.join(" ") };
    const write = () =>
      sentences.map((one) => (typeof one === "string" ? one : phraseText(one, t))).join(" ");
    const text = inOneLanguage(write);
    return { text, lang: languageMarkOf(t, text).lang };
  });
  return { limits: worded, checks };
}

/** Everything that the site publishes of an exercise's files. */
export async function exerciseData(
  lesson: LessonIR,
  exercise: LessonExercise,
  { isEmbedded = false } = {},
): Promise<ExerciseData> {
  const { id, title, seed, budget, usedBy, position, start, test, explanation, hints } = exercise;
  const html = (text: string) => asideHtml(text, start.file, lesson);
  const recorded = await recordedVerdicts(lesson, id);
  const assignments = ((await course()).assignments ?? [])
    .filter(({ exercises }) => `${lesson.slug}/${id}` in exercises)
    .map((assignment) => ({ title: assignment.title, href: address(assignmentPath(assignment.id)) }));
  const previousStep = findPreviousStep(lesson, exercise)?.id;
  return {
    id,
    title,
    ...(exercise.titleHtml && { titleHtml: exercise.titleHtml }),
    seed,
    budget,
    usedBy,
    position,
    ...(exercise.imports && { imports: exercise.imports }),
    ...(exercise.forbids && { forbids: exercise.forbids }),
    ...(exercise.scene && { scene: exercise.scene }),
    ...(recorded?.baseline && { baseline: recorded.baseline }),
    ...(recorded?.rules && { rules: wordRules(recorded.rules, lesson) }),
    ...(previousStep !== undefined && { previousStep }),
    start: start.text,
    test: test.text,
    testWordings: recorded?.test?.wordings ?? [],
    solution: publishedSolution(exercise),
    ...(explanation && !exercise.isGraded && { explanationHtml: html(explanation.text) }),
    ...(exercise.isGraded && {
      gradedNote: gradedNote(
        exercise,
        assignments.length > 0,
        isEmbedded,
        translator(siteMessages, lesson.translation),
      ),
    }),
    ...(assignments.length > 0 && { assignments }),
    hintsHtml: hints.map(html),
    ...(recorded?.probes && { probes: recorded.probes }),
    wrong: listMistakes(exercise, recorded ?? {}, html),
  };
}

/** Wrong answers that share their feedback are one mistake, and so are all that have none. Neither their names nor their code is published. */
function listMistakes(
  { wrong, isGraded, solution }: LessonExercise,
  { wrong: reasons = {}, patterns }: RecordedVerdicts,
  html: (text: string) => string,
): ExerciseData["wrong"] {
  const listPatterns = (source: string | null) => [
    ...new Set(
      wrong.filter((one) => findFeedbackSource(one) === source).flatMap(({ name }) => patterns?.[name] ?? []),
    ),
  ];
  const explained = wrong.flatMap(({ name, feedback, text }) => {
    const reason = reasons[name];
    if (reason === undefined) return [];
    // The list would tell which quotations a hidden solution contains.
    const presumes = listPresumedCode(feedback, text, isGraded ? "" : solution.text);
    return {
      reason,
      ...(patterns && { patterns: listPatterns(name) }),
      feedbackHtml: html(feedback),
      ...(presumes.length > 0 && { presumes }),
    };
  });
  const evident = { reason: "", patterns: listPatterns(null), feedbackHtml: "" };
  return evident.patterns.length > 0 ? [...explained, evident] : explained;
}

export function questionData(question: LessonQuestion, mentioned: Mentioned, lesson: LessonIR): QuestionData {
  const { id, kind, cell, ask, options, why, range, shuffledOrder } = question;
  const html = (text: string) =>
    asideHtml(mentionsAsText(text, mentioned, lesson.translation), lesson.file, lesson);
  return {
    id,
    kind,
    cell,
    range,
    ...(shuffledOrder && { shuffledOrder }),
    askHtml: html(ask),
    options: options.map(({ label, isRight, why: reason }) => {
      const labelHtml = html(label);
      return { label: labelHtml.replace(/<[^>]*>/g, ""), labelHtml, isRight, whyHtml: html(reason) };
    }),
    whyHtml: html(why),
  };
}
