import type { Fork } from "@lightcone/diagrams/executions";
import { useContext } from "react";
import { useLoaded } from "../../ui/use-loaded.ts";
import { ShownByContext } from "../context.ts";
import { RunPrints } from "../prints/console.tsx";
import { linesOf } from "../prints/event-links.tsx";

/** Where the code has thrown after the reader's moves, and what it has printed. The caption has the error's message. */
export function RunOutput({ fork: { execution, exception, prints } }: { readonly fork: Fork }) {
  const cell = useContext(ShownByContext)?.cell;
  const isLocated = exception !== undefined && cell !== undefined;
  const Exception = useLoaded(
    isLocated,
    async () => (await import("../../lesson/cell/exception.tsx")).Exception,
  );
  if (!isLocated && prints === undefined) return null;
  return (
    <div className="lc-scene-output">
      {isLocated && typeof Exception === "function" && (
        <Exception callers={exception.callers} during={exception.during} cell={cell} isBrief />
      )}
      {prints !== undefined && (
        <RunPrints
          title="Printed in the changed run"
          lines={linesOf(prints, execution)}
          omitted={prints.omitted}
        />
      )}
    </div>
  );
}
