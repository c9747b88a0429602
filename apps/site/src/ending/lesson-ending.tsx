import { siteMessages } from "@lightcone/base";
import { ErrorBoundary } from "@lightcone/components/error-boundary";
import { messagesOf } from "@lightcone/components/messages";
import { neighbors, type LessonIR } from "@lightcone/mdx";
import { recorded, type ReadCourse, type ReadPart } from "../content.ts";
import { withoutExtras } from "../extras.ts";
import { NextStep } from "../plans/neighbors.tsx";
import { WithWork } from "../returning/work-context.tsx";
import { Finale } from "./finale.tsx";
import { Tally } from "./progress.tsx";
import { lessonSentences } from "./sentences.ts";
import { asSaved, TaskList } from "./task-list.tsx";
import { exercisesOf, gamesOf } from "./tasks.ts";

/** The part whose finale follows a lesson; undefined for most lessons. */
export const partEndedBy = ({ parts }: ReadCourse, slug: string): ReadPart | undefined =>
  parts.find(({ ending, lessons }) => ending !== undefined && lessons.at(-1)?.slug === slug);

/** Whether the ending of a lesson offers ways to go on, but none to the next lesson in the table of contents. */
export function omitsNextLesson(course: ReadCourse, slug: string): boolean {
  const ways = partEndedBy(course, slug)?.ending?.next ?? [];
  const { next } = neighbors(course, slug);
  return ways.length > 0 && ways.every(({ lesson }) => lesson !== next?.slug);
}

type Props = { readonly course: ReadCourse; readonly lesson: LessonIR };

/** The block at the end of a lesson, before any extras: whether its exercises are solved, and where to go next. */
export async function LessonEnding({ course, lesson }: Props) {
  const t = messagesOf(siteMessages, course.translation);
  const exercises = exercisesOf(withoutExtras(lesson));
  const part = partEndedBy(course, lesson.slug);
  const games = await Promise.all(
    (part?.lessons ?? []).map(async (each) => gamesOf(withoutExtras(each), await recorded(each))),
  );
  return (
    <section className="lesson-ending" {...t.mark()} {...t.label("endOfLesson")}>
      <ErrorBoundary>
        <WithWork>
          {exercises.length === 0 ? (
            <p className="ending-tally">{t.node("lessonEnded")}</p>
          ) : (
            <Tally
              tasks={asSaved(course, lesson, exercises)}
              sentences={lessonSentences(exercises.length, course.translation)}
              isAnnounced
            />
          )}
          {exercises.length > 0 && <TaskList course={course} lesson={lesson} tasks={exercises} isHere />}
          {part ? (
            <Finale course={course} part={part} games={games} />
          ) : (
            <NextStep course={course} slug={lesson.slug} />
          )}
        </WithWork>
      </ErrorBoundary>
    </section>
  );
}
