import { counted } from "@lightcone/base";
import type { Drawing } from "@lightcone/diagrams/executions";

export type DenseProps = {
  readonly dense: NonNullable<Drawing["dense"]>;
  readonly onZoom: () => void;
};

/** Explains the bars that replace events and messages of a crowded drawing, and offers to zoom in. */
export const Dense = ({ dense: { events, envelopes }, onZoom }: DenseProps) => (
  <p className="lc-dense">
    Bars show {counted(events, "event")} and {counted(envelopes, "message")}.{" "}
    <button type="button" className="lc-button" onClick={onZoom}>
      Zoom in
    </button>
  </p>
);
