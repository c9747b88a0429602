"use client";
import { Children, Fragment, type ReactNode, useEffect } from "react";
import { cellAnchor } from "../../ui/page/anchors.ts";
import { useLesson } from "../../ui/page/context.ts";
import { useTextLanguage } from "../../ui/page/language.tsx";
import { isEdited } from "../../session/saved-work/cell-work.ts";
import { words } from "../../ui/words.ts";
import { Label } from "../../ui/label.tsx";
import { IsInClosedFoldContext, useFold } from "./use-fold.ts";

type Props = {
  readonly cells: readonly string[];
  /** These cells in the same order, without folds of their own. */
  readonly children: ReactNode;
};

/** One fold for neighboring cells without output. It opens by itself for the reader's edits, and for the address of a cell. */
export function SharedFold({ cells, children }: Props) {
  const { session, state } = useLesson(null);
  const language = useTextLanguage();
  const isNeeded = cells.some((id) => state.cells[id]!.editing || isEdited(state.cells[id]!));
  const { isOpen, details } = useFold(isNeeded);
  const fold = details.ref;

  // Only recent browsers open a fold for the target of a link.
  useEffect(() => {
    const reveal = () => {
      const anchor = cells.map(cellAnchor).find((each) => location.hash === `#${each}`);
      if (anchor === undefined || fold.current!.open) return;
      fold.current!.open = true;
      document.getElementById(anchor)!.scrollIntoView();
    };
    reveal();
    addEventListener("hashchange", reveal);
    return () => removeEventListener("hashchange", reveal);
  }, [cells, fold]);

  // An open editor may have borrowed a figure, which must not disappear with the fold.
  const closeEditors = () => {
    for (const cell of cells) session.store.dispatch({ type: "closed", cell });
  };

  const titles = cells.map((id) => {
    const cell = session.lesson.cells.find((each) => each.id === id);
    return <Label key={id} text={cell?.title ?? id} html={cell?.titleHtml} />;
  });
  return (
    <div className="lc-shared-fold" lang="en" dir="ltr">
      <details
        className="lc-behind"
        {...details}
        onToggle={(event) => {
          details.onToggle(event);
          if (!event.currentTarget.open) closeEditors();
        }}
      >
        <summary>
          {words.setUp} ({cells.length} cells):{" "}
          <span {...language}>
            {titles.flatMap((title, place) => (place === 0 ? title : [" · ", title]))}
          </span>
        </summary>
        {Children.toArray(children).map((cell, place) => (
          <Fragment key={cells[place]}>
            <p className="lc-title" {...language}>
              {titles[place]}
            </p>
            <IsInClosedFoldContext value={!isOpen}>{cell}</IsInClosedFoldContext>
          </Fragment>
        ))}
      </details>
    </div>
  );
}
