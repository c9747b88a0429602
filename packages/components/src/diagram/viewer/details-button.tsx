import type { MouseEvent } from "react";

function showDetails({ currentTarget }: MouseEvent): void {
  const panel = currentTarget.closest(".lc-pane-state")!.querySelector(".lc-moment-panel")!;
  panel.scrollIntoView({ block: "nearest" });
  panel.querySelector("button")!.focus({ preventScroll: true });
}

/** Leads to the panel of the selected event, which large states push out of a workbench's pane. */
export const DetailsButton = () => (
  <div className="lc-to-details">
    <button type="button" className="lc-button" onClick={showDetails}>
      Event details
    </button>
  </div>
);
