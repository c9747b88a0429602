import { type Execution, noDifferences, type Orientation } from "@lightcone/diagrams/executions";
import { useContext, useEffect, useRef, useState } from "react";
import { AskRunContext, PanelContext } from "../context.ts";
import { DiagramGuide } from "../guide/diagram-guide.tsx";
import { FaultControls } from "./fault-controls.tsx";
import { ForkNotes } from "./fork-notes.tsx";
import { ForkedRun } from "./forked-run.tsx";
import { OverlayWithPictures } from "./overlay-button.tsx";
import { SearchingViewer } from "./point-of-no-return.tsx";
import { useFork } from "./use-fork.ts";
import { useIntoCode } from "./use-into-code.ts";

export type ForkableRunProps = {
  readonly execution: Execution;
  readonly orientation: Orientation;
  readonly focused: number | null;
  readonly hovered: number | null;
  readonly clicked: number | null;
};

/**
 * A run that the reader can change: at any event, its messages can be lost, delayed or delivered twice, and its node
 * can crash. The changed run appears under the original, and both mark the differences. If the changes come from a
 * scene, the changed run is the one that the reader has just watched, so it comes first.
 */
export function ForkableRun({ execution, orientation, focused, hovered, clicked }: ForkableRunProps) {
  const ask = useContext(AskRunContext);
  const { panel, wasChanged: isForkFirst } = useContext(PanelContext);
  const forking = useFork(ask, execution.fingerprint, panel);
  const { fork, pending, refused, change } = forking;
  const intoCode = useIntoCode(forking, execution.fingerprint);
  const notes = useRef<HTMLDivElement>(null);
  const leaving = (action: () => void) => () => {
    notes.current!.focus();
    action();
  };
  // The run of the new code may replace this picture, and with it the element that has the focus.
  const [isSuccessor] = useState(intoCode.note !== null);
  useEffect(() => {
    if (isSuccessor && document.activeElement === document.body)
      notes.current?.focus({ preventScroll: true });
  }, [isSuccessor]);
  // A whole diagram may lie between the reader's change and its refusal.
  useEffect(() => {
    if (refused !== null && !refused.isKept) notes.current?.scrollIntoView({ block: "nearest" });
  }, [refused]);
  const changes = (
    <>
      {ask !== null && <ForkNotes ref={notes} {...{ forking, intoCode, leaving }} />}
      {fork !== null && (
        <ForkedRun
          original={execution}
          fork={fork}
          isFirst={isForkFirst}
          onIntoCode={intoCode.turn}
          {...{ forking, orientation, leaving }}
        />
      )}
    </>
  );
  return (
    <>
      {isForkFirst && changes}
      {isForkFirst && fork !== null && (
        <p className="lc-fork-original">
          <b>The original run,</b> without these changes:
        </p>
      )}
      <SearchingViewer
        changes={noChanges}
        captions={<DiagramGuide />}
        execution={execution}
        orientation={orientation}
        {...{ focused, hovered, clicked }}
        differences={fork?.inOriginal ?? noDifferences}
        faultControls={
          ask === null
            ? null
            : (event) => (
                <FaultControls
                  key={event}
                  execution={execution}
                  event={event}
                  isBusy={pending !== null}
                  onChange={(edit) => {
                    intoCode.close();
                    change(edit, false);
                  }}
                />
              )
        }
      />
      {!isForkFirst && changes}
      <OverlayWithPictures execution={execution} orientation={orientation} />
    </>
  );
}

const noChanges = { edits: [], without: [] };
