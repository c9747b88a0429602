import { siteMessages } from "@lightcone/base";
import { messagesOf } from "@lightcone/components/messages";
import type { LessonIR } from "@lightcone/mdx";
import { address } from "../address.ts";
import type { ReadCourse } from "../content.ts";
import { inLanguage } from "../language.ts";
import { formerSlugs } from "../moved.tsx";
import { lessonPath } from "../pages.ts";
import type { SavedTask } from "./done.ts";
import { TaskItem } from "./progress.tsx";
import type { Task } from "./tasks.ts";

/** Tasks of a lesson, with the slugs under which their marks may be saved. */
export function asSaved(course: ReadCourse, lesson: LessonIR, tasks: readonly Task[]): SavedTask[] {
  const slugs = { slug: lesson.slug, former: formerSlugs(course, lesson) };
  return tasks.map(({ kind, id }) => ({ kind, id, lesson: slugs }));
}

type Props = {
  readonly course: ReadCourse;
  readonly lesson: LessonIR;
  readonly tasks: readonly Task[];
  /** Whether the list is on the page of its lesson. */
  readonly isHere: boolean;
};

export function TaskList({ course, lesson, tasks, isHere }: Props) {
  const t = messagesOf(siteMessages, course.translation);
  const saved = asSaved(course, lesson, tasks);
  const page = isHere ? "" : address(lessonPath(lesson.slug));
  return (
    <ul className="ending-tasks">
      {tasks.map(({ kind, title, titleHtml, anchor }, place) => (
        <TaskItem
          key={anchor}
          task={saved[place]!}
          href={`${page}#${anchor}`}
          doneWord={t.node(kind === "game" ? "taskWon" : "taskSolved")}
        >
          {titleHtml === undefined ? (
            <span {...inLanguage(lesson.language)}>{title}</span>
          ) : (
            <span {...inLanguage(lesson.language)} dangerouslySetInnerHTML={{ __html: titleHtml }} />
          )}
        </TaskItem>
      ))}
    </ul>
  );
}
