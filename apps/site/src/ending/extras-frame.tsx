/** The blocks before and after the extras of a lesson that ends at its key points. */
import { siteMessages } from "@lightcone/base";
import { ErrorBoundary } from "@lightcone/components/error-boundary";
import { messagesOf } from "@lightcone/components/messages";
import type { LessonIR } from "@lightcone/mdx";
import type { ReadCourse } from "../content.ts";
import { onlyExtras } from "../extras.ts";
import { NextStep } from "../plans/neighbors.tsx";
import { WithWork } from "../returning/work-context.tsx";
import { duration, studyTime } from "../study-time.ts";
import { partEndedBy } from "./lesson-ending.tsx";
import { TaskList } from "./task-list.tsx";
import { exercisesOf } from "./tasks.ts";
import { WaysOn } from "./ways-on.tsx";

type Props = { readonly course: ReadCourse; readonly lesson: LessonIR };

export function ExtrasStart({ course, lesson }: Props) {
  const t = messagesOf(siteMessages, course.translation);
  const time = duration(Math.max(1, studyTime([onlyExtras(lesson)])));
  return (
    <p className="extras-start" {...t.mark()}>
      <strong>{t.node("extras")}</strong> {t.node("aboutExtras", { time })}
    </p>
  );
}

/** Lists the exercises among the extras, and repeats the ways to go on. */
export function ExtrasEnding({ course, lesson }: Props) {
  const t = messagesOf(siteMessages, course.translation);
  const exercises = exercisesOf(onlyExtras(lesson));
  const part = partEndedBy(course, lesson.slug);
  return (
    <section className="lesson-ending" {...t.mark()} {...t.label("endOfExtras")}>
      <ErrorBoundary>
        <WithWork>
          <p className="ending-tally">{t.node("extrasEnded")}</p>
          {exercises.length > 0 && <TaskList course={course} lesson={lesson} tasks={exercises} isHere />}
          {part ? <WaysOn course={course} part={part} /> : <NextStep course={course} slug={lesson.slug} />}
        </WithWork>
      </ErrorBoundary>
    </section>
  );
}
