import type { Execution, Orientation } from "@lightcone/diagrams/executions";
import { useContext, useEffect, useState } from "react";
import { PictureIndexContext } from "../context.ts";
import { type NamedRun, OverlaidRuns } from "./overlaid-runs.tsx";
import { perPicture } from "./per-picture.ts";

export type OverlayButtonProps = {
  readonly text: string;
  readonly run: NamedRun;
  /** The runs that the reader can lay over it. */
  readonly others: readonly NamedRun[];
  readonly orientation: Orientation;
};

/** Opens one picture of two runs.  */
export function OverlayButton({ text, run, others, orientation }: OverlayButtonProps) {
  const [isOpen, setOpen] = useState(false);
  const [chosen, choose] = useState<string | null>(null);
  const other = others.find(({ name }) => name === chosen) ?? others[0];
  if (other === undefined) return null;
  return (
    <div className="lc-overlay" data-open={isOpen}>
      <button type="button" className="lc-button" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {text}
      </button>
      {isOpen && (
        <OverlaidRuns first={run} second={other} orientation={orientation}>
          {others.length > 1 && (
            <label>
              Other run{" "}
              <select value={other.name} onChange={({ target }) => choose(target.value)}>
                {others.map(({ name }) => (
                  <option key={name}>{name}</option>
                ))}
              </select>
            </label>
          )}
        </OverlaidRuns>
      )}
    </div>
  );
}

const useExecutions = perPicture<Execution>();

/** Offers to overlay a picture with the other pictures of its cell that have one of its nodes. */
export function OverlayWithPictures(props: {
  readonly execution: Execution;
  readonly orientation: Orientation;
}) {
  const { execution, orientation } = props;
  const own = useContext(PictureIndexContext);
  const { all, set } = useExecutions();
  useEffect(() => set(execution), [set, execution]);
  useEffect(() => () => set(undefined), [set]);
  const others = [...all]
    .filter(([picture, { nodes }]) => picture !== own && nodes.some((node) => execution.nodes.includes(node)))
    .sort(([a], [b]) => a - b)
    .map(([picture, other]) => ({ name: `picture ${picture + 1}`, execution: other }));
  const run = { name: "this picture", execution };
  return <OverlayButton text="Overlay another run" {...{ run, others, orientation }} />;
}
