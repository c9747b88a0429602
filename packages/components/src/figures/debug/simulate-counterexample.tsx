import { isAsynchronousModel } from "@lightcone/base";
import { useContext, useState } from "react";
import { AskRunContext } from "../context.ts";
import { RequestedRun } from "./requested-run.tsx";

export const simulationRequest = { title: "The counterexample in the simulator" };

/** Whether an execution is the counterexample of an exploration, which has the seed 0, in a model that the simulator repeats. */
export function canSimulate(execution: object | null): boolean {
  const { seed, model } = (execution ?? {}) as { seed?: unknown; model?: unknown };
  return seed === 0 && isAsynchronousModel(String(model));
}

type Props = { readonly execution: object | null; readonly isLive: boolean };

/** Opens the counterexample of an exploration as a run, which takes faults. */
export function SimulateCounterexample({ execution, isLive }: Props) {
  const canAsk = useContext(AskRunContext) !== null;
  const [isOpen, setOpen] = useState(false);
  if (!canAsk || !canSimulate(execution)) return null;
  return (
    <div>
      <div className="lc-debug-row">
        <button type="button" className="lc-button" disabled={!isLive} onClick={() => setOpen(true)}>
          Add faults in the simulator
        </button>
      </div>
      {isOpen && (
        <RequestedRun request={simulationRequest} result={execution} onClose={() => setOpen(false)} />
      )}
    </div>
  );
}
