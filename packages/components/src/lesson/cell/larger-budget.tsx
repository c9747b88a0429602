import { useCells } from "../../ui/page/context.ts";

/** A search stops a little before the end of its budget, and returns what it has found. */
const nearlyAll = 0.8;
const searches = /\b(shrink|explore|judge|testService)\(/;
const factor = 10;

/** Offers a larger budget after a run that has used up its own. */
export function LargerBudget({ cell }: { readonly cell: string }) {
  const { session, state } = useCells(cell);
  const { run } = state.cells[cell]!;
  const budget = session.cells().find(({ id }) => id === cell)?.budget ?? Infinity;
  if (run.phase !== "ended") return null;
  const mayBeCutShort =
    run.result.events >= nearlyAll * budget && run.chain.some(({ source }) => searches.test(source));
  if (run.result.error?.kind !== "budget" && !mayBeCutShort) return null;
  const raise = () => {
    session.setBudget(cell, factor * budget);
    session.run(cell);
  };
  return (
    <div className="lc-debug-row">
      {run.result.error === null && (
        <p>This run used most of its budget, so a search may have ended early.</p>
      )}
      <button type="button" className="lc-button" onClick={raise}>
        Run with a budget of {(factor * budget).toLocaleString("en-US")} events
      </button>
    </div>
  );
}
