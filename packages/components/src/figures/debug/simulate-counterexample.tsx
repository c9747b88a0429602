import { useContext, useState } from "react";
import { AskRunContext } from "../context.ts";
import { RequestedRun } from "./requested-run.tsx";

const request = { title: "The counterexample in the simulator" };

type Props = { readonly execution: object | null; readonly isLive: boolean };

/** Opens the counterexample of an exploration as a run, which takes faults. Such an execution has the seed 0. */
export function SimulateCounterexample({ execution, isLive }: Props) {
  const canAsk = useContext(AskRunContext) !== null;
  const [isOpen, setOpen] = useState(false);
  const { seed, model } = (execution ?? {}) as { seed?: unknown; model?: unknown };
  if (!canAsk || seed !== 0 || !String(model).startsWith("asynchronous")) return null;
  return (
    <div>
      <div className="lc-debug-row">
        <button type="button" className="lc-button" disabled={!isLive} onClick={() => setOpen(true)}>
          Add faults in the simulator
        </button>
      </div>
      {isOpen && <RequestedRun request={request} result={execution} onClose={() => setOpen(false)} />}
    </div>
  );
}
