"use client";
import { Fragment, useRef, useState, type ReactNode } from "react";
import { prefetchDrawing } from "../diagram/drawing-code.ts";
import { cellAnchor } from "../notebook/anchors.ts";
import { useNotebook } from "../notebook/context.ts";
import { useDownloads } from "../notebook/use-downloads.ts";
import type { CellResult } from "../result.ts";
import { isEdited } from "../saved-work/cell-work.ts";
import type { PanelOf } from "../saved-work/panel.tsx";
import type { Text } from "../saved-work/versions.ts";
import { goToCell } from "../shortcuts/shortcuts.tsx";
import { words } from "../words.ts";
import { Bar } from "./bar.tsx";
import { onCellKey, onCellKeyCapture, type CellActions } from "./cell-keys.ts";
import { CellOutput } from "./cell-output.tsx";
import { Code } from "./code.tsx";
import { CellPanel, Notices, UsedAnswers } from "./notices.tsx";

export type CellProps = {
  readonly id: string;
  /** The output recorded with the lesson; null if there is none. */
  readonly recorded: CellResult | null;
  /** The lesson's code as highlighted HTML. It comes from the repository, so it is trusted. */
  readonly highlighted: string;
  /** Shows the output first and folds the code, for readers who do not program. By default, as the lesson says. */
  readonly isFolded?: boolean;
  /** The inputs that change the output. They stay above it and in view while the reader scrolls through it. */
  readonly children?: ReactNode;
};

/** A cell of the lesson: its code, a bar with buttons, its inputs and its output. */
export function Cell({ id, recorded, highlighted, isFolded, children }: CellProps) {
  const { session, about, state } = useNotebook(id);
  const cell = state.cells[id];
  if (cell === undefined) throw new Error(`The lesson “${session.lesson.slug}” has no cell “${id}”.`);

  const written = session.lesson.cells.find((candidate) => candidate.id === id);
  const title = written?.title ?? null;
  const section = useRef<HTMLElement>(null);
  const [panel, setPanel] = useState<PanelOf | null>(null);
  const downloads = useDownloads();
  const isRunning = cell.run.phase === "running";
  const focus = (selector: string) => section.current?.querySelector<HTMLElement>(selector)?.focus();
  const choose = (text: Text) => session.savedWork.choose(id, text);
  const prefetch = () => prefetchDrawing(cell.source);
  const actions: CellActions = {
    run: () => session.run(id),
    runAll: session.runAll,
    stop: isRunning ? session.stop : null,
    next: () => goToCell(1, section.current),
    edit() {
      if (cell.editing) focus(".lc-editor textarea, .lc-editor [role=textbox]");
      else session.open(id);
    },
    reset: isEdited(cell) ? () => choose({ source: cell.original, original: cell.original }) : null,
    compare: isEdited(cell) ? () => setPanel({ kind: "compare" }) : null,
  };

  const program = (
    <>
      <Code id={id} name={title ?? id} highlighted={highlighted} onLeave={() => focus(".lc-run")} />
      <Bar id={id} name={title ?? id} {...{ recorded, actions, downloads }} onPanel={setPanel} />
      <UsedAnswers id={id} />
      <Notices
        work={cell}
        remarks={state.needs?.[id]?.remarks ?? []}
        downloadTrouble={downloads.trouble}
        onChoose={(text) => {
          choose(text);
          focus(".lc-menu-button"); // the notice disappears with the button that had the focus
        }}
        onPanel={setPanel}
      />
      {panel !== null && (
        <CellPanel
          panel={panel}
          work={cell}
          onChoose={choose}
          onDiscard={(version) => session.savedWork.discard(id, version)}
          onPanel={setPanel}
          onClose={() => {
            setPanel(null);
            focus(".lc-menu-button");
          }}
        />
      )}
    </>
  );
  const output = (
    <div className="lc-result">
      {children !== undefined && (
        <div
          className="lc-controls"
          role="group"
          aria-label={words.inputsOf(title ?? id)}
          onPointerEnter={session.prepare}
          onFocus={session.prepare}
        >
          {children}
        </div>
      )}
      <CellOutput id={id} recorded={recorded} />
    </div>
  );
  return (
    <section
      ref={section}
      className="lc-cell"
      id={cellAnchor(id)}
      aria-label={`Cell: ${title ?? id}`}
      aria-busy={isRunning}
      onKeyDownCapture={(event) => onCellKeyCapture(event, actions)}
      onKeyDown={(event) => onCellKey(event, actions)}
      onPointerEnter={prefetch}
      onFocus={prefetch}
    >
      {title !== null && <p className="lc-title">{title}</p>}
      {(isFolded ?? written?.isFolded) ? (
        <>
          {output}
          <Folded isNeeded={cell.editing || isEdited(cell)}>{program}</Folded>
        </>
      ) : (
        <>
          {program}
          {output}
        </>
      )}
      <p role="status" className="lc-unseen">
        {/* A screen reader repeats the same words only if they are a new node. */}
        <Fragment key={cell.turn}>{about.announcement(state, id)}</Fragment>
      </p>
    </section>
  );
}

type FoldedProps = { readonly isNeeded: boolean; readonly children: ReactNode };

/** The folded program. It opens by itself once the reader edits it, and stays open until the reader closes it. */
function Folded({ isNeeded, children }: FoldedProps) {
  const [wasNeeded, setWasNeeded] = useState(isNeeded);
  if (isNeeded && !wasNeeded) setWasNeeded(true);
  return (
    <details className="lc-behind" open={wasNeeded || undefined}>
      <summary>{words.folded}</summary>
      {children}
    </details>
  );
}
