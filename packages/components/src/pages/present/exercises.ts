/** Gives exercises their code, and puts the failure before its repair. The slides already have their addresses, and keep them. */
import type { ExerciseData, Lesson } from "../../session/lesson.ts";
import { cellAnchor, exerciseAnchor, questionAnchor } from "../../ui/page/anchors.ts";
import type { Slide } from "./outline.ts";

export function withExercises(slides: Slide[], { exercises = [], questions = [] }: Lesson): Slide[] {
  return exercises.reduce((all, exercise) => {
    const text = all.find((slide) => shows(slide, exerciseAnchor(exercise.id)));
    if (!text?.blocks[0]!.matches(".lc-exercise") || !showsCode(text, exercise)) return all;
    const task: Slide = { ...text, view: "exercise", inputs: [] };
    const withTask = all.with(all.indexOf(text), task);
    const { scene } = exercise;
    if (scene === undefined) return withTask;
    const predictions = questions.filter(({ cell }) => cell === scene).map(({ id }) => questionAnchor(id));
    const failure = all.filter((slide) => [cellAnchor(scene), ...predictions].some((id) => shows(slide, id)));
    return withFailureFirst(withTask, failure, task).map((slide) =>
      slide.view === "output" && shows(slide, cellAnchor(scene)) ? { ...slide, repair: task } : slide,
    );
  }, slides);
}

const shows = ({ blocks }: Slide, anchor: string): boolean => blocks[0]!.id === anchor;

/** A slide has room for this many lines of task and code, and a line of the task has this many characters. */
const room = { lines: 22, characters: 100 };

/** A repair always shows its code. For the others it is an estimate, because every window must arrive at the same slides. */
function showsCode({ blocks }: Slide, { scene, start }: ExerciseData): boolean {
  if (scene !== undefined) return true;
  const task = blocks[0]!.querySelector(".lc-task");
  if (!task || task.querySelector("img, video, iframe, figure, table, pre, details, .katex-display"))
    return false;
  const lines = [...task.querySelectorAll("p, li:not(:has(p))")].reduce(
    (sum, { textContent }) => sum + Math.ceil(textContent.length / room.characters) + 0.5,
    start.trimEnd().split("\n").length,
  );
  return lines <= room.lines;
}

/** The first slide that moves takes over the heading of the section, and the notes that lead to the task. */
function withFailureFirst(slides: Slide[], failure: readonly Slide[], task: Slide): Slide[] {
  const place = slides.indexOf(task);
  const moved = failure.filter((slide) => slides.indexOf(slide) > place);
  const [first, ...others] = moved;
  if (first === undefined) return slides;
  const { opens, ...laterTask } = task;
  const leadIn = task.notes.filter(
    (note) => note.compareDocumentPosition(task.blocks[0]!) === Node.DOCUMENT_POSITION_FOLLOWING,
  );
  const opening = { ...first, ...(opens && { opens }), notes: [...new Set([...leadIn, ...first.notes])] };
  return slides.filter((slide) => !moved.includes(slide)).toSpliced(place, 1, opening, ...others, laterTask);
}
