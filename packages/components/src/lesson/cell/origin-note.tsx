import { Fragment, type ReactNode } from "react";
import { useLesson } from "../../ui/page/context.ts";
import { LineLink } from "../../ui/page/line-link.tsx";
import { cellName } from "../../session/cell-name.ts";
import type { Origin } from "../../session/origin.ts";

/** One line that says whose code an output shows, with a button for the other version. */
export function OriginNote({ id, origin }: { readonly id: string; readonly origin: Origin }) {
  const { session, state } = useLesson(id);
  const { original, run } = state.cells[id]!;
  const nameOf = (cell: string) => cellName(session.cells(), cell, id);
  const linksTo = (cells: readonly string[]) =>
    cells.map((cell, place) => (
      <Fragment key={cell}>
        {place > 0 && " and "}
        <LineLink cell={cell} line={null}>
          {nameOf(cell)}
        </LineLink>
      </Fragment>
    ));
  const runIt = () => session.run(id);
  const note = (text: ReactNode, label?: string, onClick?: () => void) => (
    <p className="lc-origin" data-origin={origin.kind}>
      {text}{" "}
      {label !== undefined && (
        <button type="button" className="lc-button" onClick={onClick}>
          {label}
        </button>
      )}
    </p>
  );

  if (origin.kind === "behind") {
    if (origin.cells.length === 0) return null;
    const links = linksTo(origin.cells);
    if (run.phase === "running")
      return note(<>Updating with your changes to {links}…</>, "Cancel the update", () =>
        session.stopRun(id),
      );
    return note(<>This does not show your changes to {links} yet.</>, "Update it", runIt);
  }
  if (origin.kind === "reader") {
    const text = <>This shows your code from {linksTo(origin.cells)}.</>;
    if (origin.canShowLesson)
      return note(text, "Show the lesson’s version", () => session.showLesson(id, true));
    if (!origin.cells.includes(id)) return note(text);
    return note(text, "Reset to the lesson’s code", () =>
      session.savedWork.choose(id, { source: original, original }),
    );
  }
  if (origin.mistake === null)
    return note("This shows the lesson’s version.", "Show yours", () => session.showLesson(id, false));
  const { cell, line, isCertain } = origin.mistake;
  const place = (
    <LineLink cell={cell} line={line}>
      {line !== null && `line ${line} of `}
      {nameOf(cell)}
    </LineLink>
  );
  return note(
    <>
      <b>Your code fails here</b>, so this is the lesson’s version.{" "}
      {isCertain ? "See" : "Your changes begin at"} {place}.
    </>,
    "Show the error",
    runIt,
  );
}
