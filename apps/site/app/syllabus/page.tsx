import { assignmentMessages, siteMessages } from "@lightcone/base";
import { messagesOf, type Translated } from "@lightcone/components/messages";
import { tasksOf, type Assignment, type Lab, type LessonIR, type Week, type Work } from "@lightcone/mdx";
import { workIn } from "@lightcone/mdx/work-in";
import { notFound } from "next/navigation";
import type { ReactNode } from "react";
import { address } from "../../src/address.ts";
import { Deadline } from "../../src/assignments/deadline.tsx";
import { worthOf } from "../../src/assignments/assigned.ts";
import { course } from "../../src/content.ts";
import { Frame } from "../../src/frame.tsx";
import { LabLinks } from "../../src/labs/lab-links.tsx";
import { LessonLinks } from "../../src/lesson-links.tsx";
import { assignmentPath, lessonPath, problemAnchor, weekPath } from "../../src/pages.ts";
import { withExtras } from "../../src/extras.ts";
import { exerciseCount } from "../../src/study-time.ts";
import { TimeRule, WeekTime } from "../../src/time-notes.tsx";
import { inLanguage } from "../../src/language.ts";
import { PlanNeighbors } from "../../src/plans/neighbors.tsx";
import { FollowButton } from "../../src/plans/plan-controls.tsx";
import { syllabusId } from "../../src/plans/plans.ts";
import { linkTo } from "../../src/link-to.tsx";
import { pageMetadata } from "../../src/page-metadata.ts";

export const generateMetadata = pageMetadata("/syllabus/");

export default async function Syllabus() {
  const read = await course();
  const { assignments, syllabus, textbooks, parts, labs, data, builtIn, language, translation } = read;
  const t = messagesOf(siteMessages, translation);
  if (syllabus === undefined) notFound();
  const all = parts.flatMap((part) => part.lessons);
  const lessons = new Map(all.map((lesson) => [lesson.slug, lesson]));
  const taught = new Set(syllabus.weeks.flatMap((week) => week.lessons));
  const assignmentOf = (week: Week) => assignments?.find(({ id }) => id === week.assignment);
  const whole = all.map(withExtras);
  const hasExtras = all.some(({ slug, extras }) => taught.has(slug) && extras !== undefined);
  const others = all.filter(({ slug }) => !taught.has(slug));
  return (
    <Frame mark={t.mark()} path="/syllabus/" title={t("syllabus")}>
      <div className="plain teaching">
        <h1>{t.node("syllabus")}</h1>
        <p {...inLanguage(language)}>{syllabus.summary}</p>
        <FollowButton id={syllabusId} kind="syllabus" />
        <ol className="weeks" {...t.label("weeks")}>
          {syllabus.weeks.map((week, index) => (
            <li key={index}>
              <a href={`#week-${index + 1}`} {...inLanguage(language)}>
                {week.title}
              </a>
              <Due translation={translation} assignment={assignmentOf(week)} />
            </li>
          ))}
        </ol>
        {syllabus.weeks.map((week, index) => (
          <OneWeek
            key={index}
            number={index + 1}
            week={week}
            translation={translation}
            language={language}
            assignment={assignmentOf(week)}
            lessons={lessons}
            labs={labs}
            works={data.works}
          >
            <PlanNeighbors course={read} path={weekPath(index + 1)} />
          </OneWeek>
        ))}
        {others.length > 0 && (
          <section>
            <h2 id="optional">{t.node("optionalLessons")}</h2>
            <LessonLinks lessons={others} />
          </section>
        )}
        <section>
          <h2 id="about">{t.node("syllabusNotes")}</h2>
          <p>
            <TimeRule lessons={whole} translation={translation} />{" "}
            {exerciseCount(whole) > 0 && t.node("weekTimeRule")}
            {hasExtras && <> {t.node("weekExtrasRule")}</>}
          </p>
          {textbooks !== undefined && <p>{t.rich("moreReading", linkTo("/textbooks/"))}</p>}
          {builtIn && (
            <p {...t.english}>
              If you teach: students hand in their answers as a receipt, and{" "}
              <a href={address("/docs/grading/")}>one command grades a class</a>. For a lighter course, assign
              only the labs on the key-value store and Raft. An exam fits after week 7. Solutions and answer
              notes are public, so write your own variants for grades.
            </p>
          )}
        </section>
      </div>
    </Frame>
  );
}

function Due({ assignment, translation }: Translated & { readonly assignment: Assignment | undefined }) {
  const t = messagesOf(siteMessages, translation);
  if (assignment?.deadline === undefined) return null;
  return (
    <>
      ,{" "}
      {t.node("dueAfterTitle", {
        deadline: <Deadline deadline={assignment.deadline} lang={t.mark("dueAfterTitle").lang} />,
      })}
    </>
  );
}

type WeekProps = Translated & {
  readonly number: number;
  readonly week: Week;
  readonly language: string | undefined;
  readonly assignment: Assignment | undefined;
  /** All lessons by their slugs. The loader has checked the names in the week. */
  readonly lessons: ReadonlyMap<string, LessonIR>;
  readonly labs: readonly Lab[];
  readonly works: ReadonlyMap<string, Work>;
  readonly children: ReactNode;
};

function OneWeek({
  number,
  week,
  language,
  translation,
  assignment,
  lessons,
  labs,
  works,
  children,
}: WeekProps) {
  const t = messagesOf(siteMessages, translation);
  const work = week.paper === undefined ? undefined : works.get(week.paper);
  const paper = work && workIn(translation, work);
  const tasks = assignment ? tasksOf(assignment, [...lessons.values()], labs) : [];
  // A week names only the furthest stage of each lab.
  const inOrder = tasks
    .filter((task) => "lab" in task)
    .sort((a, b) => a.stages[0]!.number - b.stages[0]!.number);
  const goals = new Set([
    ...(week.labs ?? []),
    ...new Map(inOrder.map(({ lab, name }) => [lab, name])).values(),
  ]);
  const exercises = new Set([
    ...week.exercises,
    ...tasks.flatMap((task) => ("exercise" in task ? [`${task.lesson.slug}/${task.exercise.id}`] : [])),
  ]);
  const hasLab = goals.size > 0;
  const read = week.lessons.map((slug) => lessons.get(slug)!);
  const homework = [...exercises].map((name) => {
    const [slug = "", id] = name.split("/");
    const lesson = lessons.get(slug)!;
    const { title, scene } = lesson.exercises.find((exercise) => exercise.id === id)!;
    return { lesson, title, scene, href: `${address(lessonPath(slug))}#exercise-${id}` };
  });
  return (
    <section>
      <h2 id={`week-${number}`}>
        {t.node("weekTitle", { number, title: <span {...inLanguage(language)}>{week.title}</span> })}
      </h2>
      <p className="source">
        <WeekTime
          lessons={read}
          homework={homework}
          hasOtherWork={hasLab || paper !== undefined || week.problems !== undefined}
          translation={translation}
        />
      </p>
      <dl>
        <div>
          <dt>{t.node("lessons")}</dt>
          <dd>
            <LessonLinks lessons={read} />
          </dd>
        </div>
        {paper && (
          <div>
            <dt>{t.node("paper")}</dt>
            <dd>
              <cite>{paper.link === null ? paper.title : <a href={paper.link}>{paper.title}</a>}</cite> (
              {paper.by}, {paper.year || paper.when})
            </dd>
          </div>
        )}
        {(homework.length > 0 || hasLab) && (
          <div>
            <dt>{t.node("homework")}</dt>
            <dd>
              <ul>
                {homework.map(({ lesson, title, href }) => (
                  <li key={href}>
                    <a href={href} {...inLanguage(lesson.language)}>
                      {title}
                    </a>
                  </li>
                ))}
                <LabLinks translation={translation} names={[...goals]} labs={labs} />
              </ul>
            </dd>
          </div>
        )}
        {assignment && (
          <div>
            <dt>{t.node("handIn")}</dt>
            <dd>
              <a href={address(assignmentPath(assignment.id))} {...inLanguage(language)}>
                {assignment.title}
              </a>
              , {messagesOf(assignmentMessages, translation).node("points", { count: worthOf(assignment) })}
              <Due translation={translation} assignment={assignment} />
            </dd>
          </div>
        )}
        {week.problems?.map(({ question, notes }, place) => (
          <div key={place} id={problemAnchor(number, place + 1)}>
            <dt>{t.node("problem", { number: `${number}.${place + 1}` })}</dt>
            <dd {...inLanguage(language)}>
              {question}
              {notes !== undefined && (
                <details>
                  <summary {...t.mark("answerNotes")}>{t.node("answerNotes")}</summary>
                  {notes}
                </details>
              )}
            </dd>
          </div>
        ))}
        {week.discussion !== undefined && (
          <div>
            <dt>{t.node("discuss")}</dt>
            <dd {...inLanguage(language)}>{week.discussion}</dd>
          </div>
        )}
      </dl>
      {children}
    </section>
  );
}
