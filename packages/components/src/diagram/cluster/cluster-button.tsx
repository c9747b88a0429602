import { type MouseEvent, useState } from "react";
import { lazily } from "../drawing-code.ts";
import { useViewer } from "../viewer/viewer-context.ts";

export const clusterCode = lazily(() => import("./cluster.tsx"));

/** Loads the cluster, and opens it at the selected event of the diagram. */
export function ClusterButton({
  onOpen,
}: {
  readonly onOpen: (event: number | null, button: Element) => void;
}) {
  const { moment, layout } = useViewer();
  const [hasFailed, setFailed] = useState(false);
  if (layout.execution.events.length === 0) return null;
  const open = ({ currentTarget }: MouseEvent) =>
    void clusterCode.load().then(
      () => onOpen(moment?.event ?? null, currentTarget),
      () => setFailed(true),
    );
  return (
    <>
      <button
        type="button"
        className="lc-button"
        title="Watch this run as a live cluster"
        data-switch
        onClick={open}
      >
        Cluster
      </button>
      {hasFailed && (
        <span role="alert">The cluster could not be loaded. Check your connection and try again.</span>
      )}
    </>
  );
}
