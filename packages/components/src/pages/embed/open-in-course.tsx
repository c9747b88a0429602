"use client";
import { cellAnchor, exerciseAnchor } from "../../ui/page/anchors.ts";
import { useLesson } from "../../ui/page/context.ts";
import { fragmentOf, workOn } from "../../session/carried-work.ts";

export type OpenInCourseProps = {
  /** The id of the embedded cell or exercise. */
  readonly id: string;
  /** The address of its lesson. */
  readonly lesson: string;
  /** The titles of the lesson and the course. */
  readonly source: string;
};

const words = {
  open: "Open in the course",
  newTab: "(opens a new tab)",
  notSaved: "Changes are not saved here. The link takes them to the course.",
  tooLong: "Changes are not saved here, and your code is too long for the link. Copy it to keep it.",
} as const;

/** The footer of an embed. Its link contains the reader's code and the values of the inputs. */
export function OpenInCourse({ id, lesson, source }: OpenInCourseProps) {
  const { session, state } = useLesson();
  const isExercise = session.lesson.exercises?.some((exercise) => exercise.id === id) ?? false;
  const anchor = `#${(isExercise ? exerciseAnchor : cellAnchor)(id)}`;
  const work = workOn(state, id);
  const fragment = work === null ? anchor : fragmentOf(work);
  return (
    <div className="lc-embed-foot">
      <p>
        <b>{source}</b>
        <span role="status">{fragment === null ? words.tooLong : words.notSaved}</span>
      </p>
      <a href={lesson + (fragment ?? anchor)} target="_blank" aria-describedby="new-tab">
        {words.open}
      </a>
      <span id="new-tab" hidden>
        {words.newTab}
      </span>
    </div>
  );
}
