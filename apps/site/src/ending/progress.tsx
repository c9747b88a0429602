"use client";
/** The parts of an ending that follow the saved work. The server supplies all their words, in the language of the course. */
import { use, useState, type ReactNode } from "react";
import { WorkContext } from "../returning/work-context.tsx";
import { isDone, workSince, type SavedTask } from "./done.ts";

/** A text, and the attributes for its language. */
export type Sentence = { readonly text: string; readonly lang?: string; readonly dir?: string };

type TallyProps = {
  readonly tasks: readonly SavedTask[];
  /** The sentence for each number of tasks that are done. The first one must also be true if the saved work is unknown. */
  readonly sentences: readonly Sentence[];
  readonly isAnnounced?: boolean;
};

/** Says how many tasks are done. It always takes the space of its longest sentence. */
export function Tally({ tasks, sentences, isAnnounced = false }: TallyProps) {
  const work = use(WorkContext);
  const [openedAt] = useState(Date.now);
  const count = tasks.filter((task) => isDone(work, task)).length;
  const isComplete = count === tasks.length;
  const { text, ...language } = sentences[count]!;
  const longest = sentences.reduce((one, other) => (other.text.length > one.text.length ? other : one));
  // A screen reader should not interrupt the beginning of a lesson with the work of earlier visits.
  const recent = work && workSince(work, openedAt);
  const hasNewSuccess = tasks.some((task) => isDone(recent, task));
  return (
    <>
      <p className="ending-tally" data-done={isComplete} data-longest={`✓ ${longest.text}`} {...language}>
        <span>
          {isComplete && <span aria-hidden="true">✓ </span>}
          {text}
        </span>
      </p>
      {isAnnounced && (
        <p className="lc-unseen" aria-live="polite" aria-atomic="true" {...language}>
          {hasNewSuccess && text}
        </p>
      )}
    </>
  );
}

type ItemProps = {
  readonly task: SavedTask;
  readonly href: string;
  /** The word for screen readers in place of the check mark. */
  readonly doneWord: ReactNode;
  readonly children: ReactNode;
};

/** A task in a list: a link while it is open, and then a name with a check mark. Both take the same space. */
export function TaskItem({ task, href, doneWord, children }: ItemProps) {
  const isChecked = isDone(use(WorkContext), task);
  return (
    <li data-done={isChecked}>
      <span className="ending-mark" aria-hidden="true">
        {isChecked ? "✓" : "○"}
      </span>
      <span>
        {isChecked ? children : <a href={href}>{children}</a>}
        {isChecked && <span className="lc-unseen"> ({doneWord})</span>}
      </span>
    </li>
  );
}
