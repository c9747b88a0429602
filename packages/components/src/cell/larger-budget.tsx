import { useNotebook } from "../notebook/context.ts";

/** A search stops a little before the end of its budget, and returns what it has found. */
const nearlyAll = 0.9;
const factor = 10;

/** Offers a larger budget after a run that has used up its own. */
export function LargerBudget({ cell }: { readonly cell: string }) {
  const { session, state } = useNotebook(cell);
  const { run } = state.cells[cell]!;
  const budget = session.lesson.cells.find(({ id }) => id === cell)?.budget ?? Infinity;
  if (
    run.phase !== "ended" ||
    (run.result.error?.kind !== "budget" && run.result.events < nearlyAll * budget)
  )
    return null;
  const raise = () => {
    session.setBudget(cell, factor * budget);
    session.run(cell);
  };
  return (
    <div className="lc-debug-row">
      {run.result.error === null && <p>This run used nearly all of its budget.</p>}
      <button type="button" className="lc-button" onClick={raise}>
        Run with a budget of {(factor * budget).toLocaleString("en-US")} events
      </button>
    </div>
  );
}
