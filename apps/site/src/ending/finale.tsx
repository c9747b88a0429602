import { cellMessages, siteMessages } from "@lightcone/base";
import { messagesOf } from "@lightcone/components/messages";
import { Fragment } from "react";
import type { ReadCourse, ReadPart } from "../content.ts";
import { withoutExtras } from "../extras.ts";
import { inLanguage } from "../language.ts";
import { Tally } from "./progress.tsx";
import { partSentences } from "./sentences.ts";
import { asSaved, TaskList } from "./task-list.tsx";
import { exercisesOf, type Task } from "./tasks.ts";
import { WaysOn } from "./ways-on.tsx";

type Props = {
  readonly course: ReadCourse;
  /** A part with an ending. */
  readonly part: ReadPart;
  /** The games in each of its lessons. */
  readonly games: readonly (readonly Task[])[];
};

/** The end of a part that is a course of its own: what the reader has done in it, and the ways to go on. */
export function Finale({ course, part, games }: Props) {
  const t = messagesOf(siteMessages, course.translation);
  const language = inLanguage(course.language);
  return (
    <>
      <h2>{t.node("endOfPart", { title: <span {...language}>{part.title}</span> })}</h2>
      <p className="ending-summary" {...language}>
        {part.ending!.summary}
      </p>
      <Achievements course={course} part={part} games={games} />
      <h3>{t.node("whereNext")}</h3>
      <WaysOn course={course} part={part} />
    </>
  );
}

const kinds = ["game", "exercise"] as const;

function Achievements({ course, part, games }: Props) {
  const t = messagesOf(siteMessages, course.translation);
  const groups = part.lessons
    .map((lesson, place) => ({ lesson, tasks: [...games[place]!, ...exercisesOf(withoutExtras(lesson))] }))
    .filter(({ tasks }) => tasks.length > 0);
  if (groups.length === 0) return null;
  const saved = groups.flatMap(({ lesson, tasks }) => asSaved(course, lesson, tasks));
  const hasGames = games.flat().length > 0;
  const button = messagesOf(cellMessages, course.translation)("showLessons");
  return (
    <>
      <h3>{t.node(hasGames ? "brokenAndRepaired" : "whatIsSolved")}</h3>
      {kinds.map((kind) => {
        const tasks = saved.filter((task) => task.kind === kind);
        const sentences = partSentences(kind, tasks.length, course.translation);
        return tasks.length > 0 && <Tally key={kind} tasks={tasks} sentences={sentences} />;
      })}
      {groups.map(({ lesson, tasks }) => (
        <div key={lesson.slug} className="ending-lesson">
          <h4 {...inLanguage(lesson.language)}>{lesson.title}</h4>
          <dl>
            {kinds.map((kind) => {
              const listed = tasks.filter((task) => task.kind === kind);
              if (listed.length === 0) return null;
              const isHere = lesson === part.lessons.at(-1);
              return (
                <Fragment key={kind}>
                  <dt>{t.node(kind === "game" ? "gameKind" : "exerciseKind", { count: listed.length })}</dt>
                  <dd>
                    <TaskList course={course} lesson={lesson} tasks={listed} isHere={isHere} />
                  </dd>
                </Fragment>
              );
            })}
          </dl>
        </div>
      ))}
      {hasGames && <p>{t.node("playOriginal", { button })}</p>}
    </>
  );
}
