import { type Execution, noDifferences, type Orientation } from "@lightcone/diagrams/executions";
import { useContext } from "react";
import { AskRunContext } from "../context.ts";
import { Viewer } from "../viewer/viewer.tsx";
import { FaultControls } from "./fault-controls.tsx";
import { ForkedRun } from "./forked-run.tsx";
import { type Forking, useFork } from "./use-fork.ts";

export type ForkableRunProps = {
  readonly execution: Execution;
  readonly orientation: Orientation;
  readonly focused: number | null;
  readonly hovered: number | null;
  readonly clicked: number | null;
};

/**
 * A run that the reader can change: at any event, its messages can be lost, delayed or delivered twice, and its node
 * can crash. The changed run appears under the original, and both mark the differences.
 */
export function ForkableRun({ execution, orientation, focused, hovered, clicked }: ForkableRunProps) {
  const ask = useContext(AskRunContext);
  const forking = useFork(ask, execution.fingerprint);
  const { fork, pending, change } = forking;
  return (
    <>
      <Viewer
        execution={execution}
        orientation={orientation}
        focused={focused}
        hovered={hovered}
        clicked={clicked}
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
                  onChange={(edit) => change(edit, false)}
                />
              )
        }
      />
      {ask !== null && <ChangeStatus forking={forking} />}
      {fork !== null && <ForkedRun original={execution} fork={fork} {...{ forking, orientation }} />}
    </>
  );
}

/** The status of the last change: pending or refused. */
function ChangeStatus({ forking: { pending, refused, giveUpAssumption } }: { readonly forking: Forking }) {
  return (
    <div role="status" className={refused === null ? "lc-unseen" : "lc-refused"}>
      {pending !== null && `Running again with this change: ${pending.words}.`}
      {refused !== null && (
        <>
          <p>
            <b>The model does not allow this.</b> {refused.message}
          </p>
          {refused.assumption !== null && (
            <button type="button" className="lc-button" onClick={giveUpAssumption}>
              Try without “{refused.assumption}”
            </button>
          )}
        </>
      )}
    </div>
  );
}
