/** Finds in a course the exercises, labs and drills to grade, and prepares them. */
import { join } from "node:path";
import { didYouMean, findLesson, type Assignment, type Course } from "@lightcone/mdx";
import { listUnearnedCode, loadTasks, type CourseReader } from "@lightcone/mdx/load";
import { parseLabSlug, type ReceiptAnswer } from "@lightcone/cells/exercises";
import { openBundles } from "../contained/bundle.ts";
import { runContained } from "../contained/run-contained.ts";
import { libraryFile } from "../course/course-files.ts";
import { findExercise } from "../exercises/find-exercise.ts";
import { findLab } from "../labs/find-lab.ts";
import { modulesOf } from "../modules/course-modules.ts";
import { findHiddenModules } from "./hidden-modules.ts";
import { type GradingContext, loaded } from "../command/command.ts";
import { isDrillOf, type Run, type Subject } from "./judge-answers.ts";
import { Refusal } from "../command/refusal.ts";
import { counted } from "./sentence.ts";
import type { GivenDrill } from "./submissions/handed-in.ts";

/** Runs tests with the library and the modules of a course. */
export async function openRun(
  reader: CourseReader,
  { stallSeconds, cache, locate, onProgress }: Omit<GradingContext, "course">,
): Promise<Run> {
  const library = locate(join(reader.folder, libraryFile));
  const options = { library, stallSeconds, cache, modules: await modulesOf(reader) };
  const bundles = openBundles(library);
  // The results decide which tests follow, so the total is unknown.
  let finished = 0;
  const onResult = () => onProgress?.(`Judging: ${counted(++finished, "test")} finished so far`);
  return (requests) => runContained(requests, { ...options, onResult }, bundles);
}

/** Gives the subject of an answer, which may use old names, or an error message. */
export function subjectFinder(
  reader: CourseReader,
): (answer: ReceiptAnswer | GivenDrill) => Promise<Subject | string> {
  const known = new Map<string, Subject | string>();
  return async (given) => {
    if ("tries" in given) return findDrill(reader, given);
    const { lesson, exercise } = given;
    const key = JSON.stringify([lesson, exercise]);
    const lab = parseLabSlug(lesson);
    if (!known.has(key)) {
      const found = await (lab === null ? findExercise(reader, lesson, exercise) : findLab([reader], lab));
      known.set(
        key,
        typeof found === "string" ? found : await prepare(reader, { ...found, tasks: [] }, null),
      );
    }
    return known.get(key)!;
  };
}

async function findDrill(reader: CourseReader, given: GivenDrill): Promise<Subject | string> {
  const assignment = loaded(await reader.course()).assignments?.find(({ id }) => id === given.assignment);
  const subjects = assignment ? await loadSubjects(reader, assignment) : [];
  const found = subjects.find((subject) => isDrillOf(given, subject));
  if (found !== undefined) return { ...found, tasks: [] };
  return `the course has no assignment "${given.assignment}" with the drill ${given.lesson}/${given.exercise}.`;
}

/** @throws {Refusal} if the course has no such assignment. */
export function findAssignment({ assignments = [] }: Course, id: string): Assignment {
  const found = assignments.find((each) => each.id === id);
  if (found !== undefined) return found;
  const ids = assignments.map((each) => each.id);
  const choice =
    ids.length === 0 ? 'Add "assignments" to course.json.' : `The assignments are ${ids.join(", ")}.`;
  throw new Refusal(`There is no assignment "${id}". ${didYouMean(id, ids)}${choice}`);
}

/** The subjects of an assignment, ready to judge. This may compile the course's modules. */
export async function assignedSubjects(reader: CourseReader, assignment: Assignment): Promise<Subject[]> {
  const subjects = await loadSubjects(reader, assignment);
  return Promise.all(subjects.map((subject) => prepare(reader, subject, assignment)));
}

/** A lab ends with its last assigned stage. */
async function loadSubjects(reader: CourseReader, assignment: Assignment): Promise<Subject[]> {
  const course = loaded(await reader.course());
  const groups = Map.groupBy(loaded(await loadTasks(reader, assignment)), ({ answer }) =>
    JSON.stringify(answer),
  );
  return [...groups.values()].map((group): Subject => {
    const tasks = group.map(({ name, title, points, ...task }) => ({
      name,
      title,
      points,
      ...("stages" in task && { stages: task.stages.map(({ number }) => ({ number })) }),
    }));
    const first = group[0]!;
    if ("exercise" in first) return { lesson: first.lesson, exercise: first.exercise, tasks };
    if ("drill" in first) {
      const { slug, formerSlugs = [] } = findLesson(course, first.lesson.slug)!;
      return {
        assignment: assignment.id,
        slugs: [slug, ...formerSlugs],
        drill: first.drill,
        terms: first.terms,
        tasks,
      };
    }
    const last = Math.max(...tasks.map(({ stages }) => stages!.at(-1)!.number));
    return { lab: { ...first.lab, stages: first.lab.stages.slice(0, last) }, tasks };
  });
}

/**
 * Adds the hidden modules of an exercise and, in an assignment, its unearned code. A lab hides no modules: it names all that an
 * answer may import, and the site has these.
 */
async function prepare(
  reader: CourseReader,
  subject: Subject,
  assignment: Assignment | null,
): Promise<Subject> {
  if (!("exercise" in subject)) return subject;
  const { lesson, exercise } = subject;
  const hiddenModules = await findHiddenModules(reader, lesson);
  if (assignment === null) return { ...subject, hiddenModules };
  const unearnedCode = await listUnearnedCode(reader, lesson, exercise, assignment);
  return { ...subject, hiddenModules, unearnedCode };
}
