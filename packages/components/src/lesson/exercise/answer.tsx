import { exerciseMessages } from "@lightcone/base";
import { useRef, useState, type ReactNode } from "react";
import { cellAnchor } from "../../ui/page/anchors.ts";
import { StuckButton } from "../../ui/stuck/stuck.tsx";
import { useStuck } from "../../ui/stuck/use-stuck.ts";
import { MoreButton } from "../cell/bar.tsx";
import { onCellKey, onCellKeyCapture, type CellActions } from "../cell/cell-keys.ts";
import { CellTools, useCellTools } from "../cell/cell-tools.tsx";
import { Code, type CodeProps } from "../cell/code.tsx";
import { DoneButton, EditButton } from "../cell/edit-button.tsx";
import { RunButton } from "../cell/run-button.tsx";
import { SavedMark } from "../saved-work/saved-mark.tsx";
import { useMessages } from "../../ui/page/language.tsx";

type AnswerProps = Pick<CodeProps, "id" | "imports"> & {
  readonly actions: Omit<CellActions, "reset" | "compare">;
  /** The panel that "Stuck?" opens. */
  readonly help: ReactNode;
};

/** The reader's code in an exercise, with its bar. It has the address, the keys and the versions of a cell. */
export function Answer({ id, imports, actions: given, help }: AnswerProps) {
  const t = useMessages(exerciseMessages);
  const root = useRef<HTMLDivElement>(null);
  const tools = useCellTools(id, root);
  const [isStuck, setStuck] = useStuck(id);
  const [note, setNote] = useState<ReactNode>(null);
  const actions = { ...given, ...tools.versions };
  const bar = (
    <div className="lc-bar">
      <RunButton actions={actions} label={t.node("check")} />
      <EditButton actions={actions} />
      <StuckButton isOpen={isStuck} setOpen={setStuck} />
      <div className="lc-answer-tools">
        <SavedMark id={id} />
        <MoreButton {...tools} recorded={null} actions={actions} onPanel={tools.setPanel} onNote={setNote} />
        <DoneButton actions={actions} />
      </div>
    </div>
  );
  return (
    <div
      ref={root}
      className="lc-cell"
      id={cellAnchor(id)}
      onKeyDownCapture={(event) => onCellKeyCapture(event, actions)}
      onKeyDown={(event) => onCellKey(event, actions)}
    >
      <div className="lc-program">
        <Code id={id} name={tools.name} imports={imports} onLeave={() => tools.focus(".lc-run")} />
        <CellTools {...tools} recorded={null} actions={actions} ownBar={bar} />
        {note}
        {isStuck && help}
      </div>
    </div>
  );
}
