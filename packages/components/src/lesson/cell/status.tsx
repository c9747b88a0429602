import { Fragment } from "react";
import { useNotebook } from "../../ui/page/context.ts";
import type { CellResult } from "../../session/result.ts";
import { withCellNames } from "../../session/cell-name.ts";
import { figureBrokenBy } from "../../session/origin.ts";
import { lessonIn } from "../../session/session.ts";
import { useNamedCells } from "../../ui/page/named-cells.ts";
import { WithLinks } from "../../ui/page/with-links.tsx";

/** The state of a cell in words. While all is well, the style sheet shows it only for a moment after Run. */
export function Status({ id, recorded }: { readonly id: string; readonly recorded: CellResult | null }) {
  const { session, about, state } = useNotebook(id);
  const lesson = lessonIn(session);
  const own = about.statusOf(state, id, recorded);
  // A cell without output runs to its end even if its functions are wrong.
  const isUntried = own.kind === "done" && lesson !== null && lesson.silentCells?.includes(id);
  const broken = isUntried ? figureBrokenBy(state, lesson.cells, id) : undefined;
  const { kind, text } = broken === undefined ? own : { kind: "failed", text: `fails in cell “${broken}”` };
  return (
    <span
      className={`lc-status lc-status-${kind}`}
      aria-hidden={kind === "idle" || kind === "done" || undefined}
      data-status={kind}
      data-turn={state.cells[id]!.turn}
    >
      <WithLinks text={text} here={id} />
    </span>
  );
}

/** Tells screen readers how the run of a cell has ended. */
export function Announcement({ id }: { readonly id: string }) {
  const { about, state } = useNotebook(id);
  const parts = withCellNames(about.announcement(state, id), useNamedCells(id), id);
  return (
    <p role="status" className="lc-unseen">
      {/* A screen reader repeats the same words only if they are a new node. */}
      <Fragment key={state.cells[id]!.turn}>{parts.map(({ text }) => text).join("")}</Fragment>
    </p>
  );
}
