import {
  type Floor,
  floorAttributes,
  floorOf,
  hasClock,
  type Moment,
  momentWords,
  type Size,
  type Staging,
} from "@lightcone/diagrams/scene";
import { memo, useMemo } from "react";
import { nodeOf } from "../nodes.tsx";
import { Targets, type TargetsProps } from "./targets.tsx";
import { withFormulas } from "../../page/formulas.tsx";

type PanelProps = Size & {
  readonly name: string;
  readonly staging: Staging;
  readonly view: Staging["view"];
  readonly moment: Moment;
  /** Differs whenever the states, the marks or the cuts do. */
  readonly stateKey: string;
  /** Null if the reader cannot change the run. */
  readonly touching: Omit<TargetsProps, "staging" | "moment" | "targets" | "size"> | null;
};

/** The drawing of one run at one moment. */
export function Panel({ name, staging, view, moment, stateKey, width, height, touching }: PanelProps) {
  const floor = useMemo(() => floorOf(staging, { width, height }, view), [staging, width, height, view]);
  const { marks, targets } = floor.front(moment);
  return (
    <div className="lc-sc-panel">
      {name !== "" && <p className={moment.hasFailed ? "lc-sc-broken" : undefined}>{withFormulas(name)}</p>}
      <div className="lc-scene-floor">
        <Back {...{ floor, staging, moment, stateKey }} />
        {nodeOf({
          tag: "svg",
          attributes: { ...floorAttributes(floor), "aria-hidden": "true" },
          children: [marks],
        })}
        {touching !== null && <Targets {...touching} {...{ staging, moment, targets }} size={floor} />}
      </div>
    </div>
  );
}

type BackProps = Pick<PanelProps, "staging" | "moment" | "stateKey"> & { readonly floor: Floor };

/** The nodes have a drawing of their own, so that the browser does not paint them again while only messages move. */
const Back = memo(
  function Back({ floor, staging, moment }: BackProps) {
    const label = { role: "img", "aria-label": momentWords(staging, moment) };
    return nodeOf({
      tag: "svg",
      attributes: { ...floorAttributes(floor), ...label },
      children: [floor.back(moment)],
    });
  },
  (a, b) =>
    a.floor === b.floor &&
    a.stateKey === b.stateKey &&
    (a.moment.now.micros === b.moment.now.micros || !hasClock(b.moment)),
);
