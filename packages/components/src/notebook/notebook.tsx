"use client";
/**
 * The notebook of a lesson: its state, its runs and its saved work. Imports go one way: `exercise` and `cell` import
 * `notebook`, which imports `saved-work`; never the reverse.
 */
import { hashOf } from "@lightcone/notebook/exercises";
import { startTransition, useLayoutEffect, useRef, useState, type ReactNode } from "react";
import { firstMove } from "../first-move.ts";
import { inOwnTask } from "../hydration.ts";
import { once } from "../once.ts";
import { mayHaveWork } from "../saved-work/may-have-work.ts";
import { broadcastTabs } from "../saved-work/tabs.ts";
import { SourceHost } from "../sources/source-view.tsx";
import { atRest } from "./at-rest.ts";
import { NotebookContext, type NotebookParts } from "./context.ts";
import type { Lesson, Urls } from "./lesson.ts";
import { YourWork } from "./your-work.tsx";

export type NotebookProps = {
  readonly lesson: Lesson;
  readonly urls: Urls;
  /** Whether the end of the page explains how work is saved and offers downloads; true by default. */
  readonly tellsOfWork?: boolean;
  /** Whether the page reads and saves the reader's work; true by default. If not, it uses no storage at all. */
  readonly keepsWork?: boolean;
  readonly children: ReactNode;
};

/** Holds the state of a lesson's cells and the one sandbox that runs them. Wraps the lesson's text. */
export function Notebook(props: NotebookProps) {
  // A lesson whose code or modules its author has just changed gets a new notebook, like another lesson.
  const { cells, inputs = [], exercises = [] } = props.lesson;
  const version = hashOf(
    `${cells.map((cell) => `${cell.id}\n${cell.source}`).join("\n")}${JSON.stringify(inputs)}${JSON.stringify(exercises)}`,
  );
  return <OpenNotebook key={`${props.lesson.slug} ${version} ${props.urls.doors}`} {...props} />;
}

function OpenNotebook({ lesson, urls, tellsOfWork = true, keepsWork = true, children }: NotebookProps) {
  const open = useRef<() => Promise<NotebookParts>>(null);
  const [context, setContext] = useState(() => atRest(lesson, () => open.current!()));
  // All controls change with the notebook. As a transition, this leaves the page responsive.
  const show = (next: Parameters<typeof setContext>[0]) => startTransition(() => setContext(next));
  // A layout effect, because a plain one may come after the reader's first event.
  useLayoutEffect(() => {
    let isGone = false;
    let hasNews = false;
    let leave = () => {};
    const openOnce = once(async () => {
      const { openNotebook } = await import("./open-notebook.ts");
      if (isGone) return new Promise<never>(() => {});
      const opened = openNotebook(lesson, urls, context.sources, hasNews, keepsWork);
      leave = opened.session.attach();
      show(opened);
      return opened;
    });
    open.current = openOnce;
    // If this fails, the reader's next action tries again and reports the problem.
    const prepare = () => openOnce().then(ignore, ignore);
    const begin = async () => {
      await inOwnTask();
      if (keepsWork && (location.hash.startsWith("#work=") || (await mayHaveWork()))) await prepare();
      if (!isGone) show((now) => (now.isAlive ? now : { ...now, isAlive: true }));
    };
    void begin();
    void firstMove().then(prepare);
    const onNews = () => {
      hasNews = true;
      void prepare();
    };
    const endListening = keepsWork ? broadcastTabs().listen(onNews) : ignore;
    return () => {
      isGone = true;
      endListening();
      leave();
    };
    // No dependencies: another lesson has another key, and so another notebook.
  }, []);
  return (
    <NotebookContext value={context}>
      {children}
      <YourWork isExplained={tellsOfWork} />
      <SourceHost view={context.sources} />
    </NotebookContext>
  );
}

const ignore = () => {};
