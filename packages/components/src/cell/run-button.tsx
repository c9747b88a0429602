import { useIsHydrated } from "../hydration.ts";
import type { CellActions } from "./cell-keys.ts";

/** One button for Run and Stop, so that it keeps the focus. */
export function RunButton({ actions: { run, stop } }: { readonly actions: CellActions }) {
  return (
    <button
      type="button"
      className="lc-button lc-run"
      disabled={!useIsHydrated()}
      aria-keyshortcuts={stop === null ? "Control+Enter Meta+Enter" : undefined}
      onClick={(event) => {
        if (stop === null) run();
        else if (event.detail < 2) stop(); // the second click of a double click on Run must not stop it
      }}
    >
      {stop === null ? "Run" : "Stop"}
    </button>
  );
}
