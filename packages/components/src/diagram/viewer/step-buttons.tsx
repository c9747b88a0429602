import { stepped } from "./moment.ts";
import { useViewer } from "./viewer-context.ts";

/** Steps through a run from a place where its time bar is out of sight. */
export function StepButtons() {
  const { layout, moment, goTo } = useViewer();
  return (
    <div className="lc-step-buttons">
      {([-1, 1] as const).map((way) => {
        const event = stepped(layout, moment, way)?.event ?? null;
        return (
          <button
            key={way}
            type="button"
            className="lc-button"
            aria-disabled={event === null}
            onClick={() => event !== null && goTo(event)}
          >
            {way === 1 ? "Step forward" : "Step back"}
          </button>
        );
      })}
    </div>
  );
}
