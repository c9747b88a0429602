import {
  type Execution,
  findPointOfNoReturn,
  type ForkEdit,
  forkQuestion,
  indexIn,
  pointSentence,
} from "@lightcone/diagrams/executions";
import { useContext, useEffect, useRef, useState } from "react";
import { AskRunContext } from "../context.ts";
import type { Landmark } from "../viewer/landmark.tsx";
import { Viewer, type ViewerProps } from "../viewer/viewer.tsx";

type Changes = { readonly edits: readonly ForkEdit[]; readonly without: readonly string[] };

type Search = {
  /** Identifies the run and its drawn part. */
  readonly of: string;
  readonly isRunning: boolean;
  readonly text: string;
  readonly landmark: Landmark | null;
};

export type SearchingViewerProps = Omit<ViewerProps, "landmark" | "children"> & {
  /** The changes that lead from the cell's run to this one. */
  readonly changes: Changes;
};

/** A viewer that, if its run violates a property, searches for the point of no return on request. */
export function SearchingViewer({ changes, ...viewer }: SearchingViewerProps) {
  const { execution } = viewer;
  const of = `${execution.fingerprint} ${execution.skipped}`;
  const ask = useContext(AskRunContext);
  const [last, setSearch] = useState<Search | null>(null);
  const { isRunning = false, text = "", landmark = null } = last?.of === of ? last : {};
  const latest = useRef(0);
  useEffect(
    () => () => {
      latest.current++;
      setSearch(null);
    },
    [of],
  );

  const search = async () => {
    const request = ++latest.current;
    const idle = { of, isRunning: false, landmark: null };
    if (isRunning) return setSearch({ ...idle, text: "You stopped the search." });
    setSearch({ ...idle, isRunning: true, text: "Continuing this run with other seeds…" });
    const point = await findPointOfNoReturn(
      execution,
      forkQuestion(changes.edits, changes.without),
      (question) =>
        request === latest.current ? ask!(question) : Promise.resolve({ type: "stopped", data: null }),
    );
    if (request !== latest.current) return;
    if (point.kind === "refused")
      return setSearch({ ...idle, text: `The search has no result. ${point.message}` });
    const event = point.kind === "found" ? indexIn(execution, point.event) : null;
    const found = event === null ? null : { event, label: "point of no return" };
    setSearch({ ...idle, text: pointSentence(execution, point), landmark: found });
  };
  const goThere = () => setSearch({ of, isRunning, text, landmark: { ...landmark! } });
  return (
    <Viewer {...viewer} landmark={landmark}>
      {ask !== null && (
        <NoReturn execution={execution} text={text} onClick={landmark ? goThere : () => void search()}>
          {isRunning ? "Stop the search" : landmark ? "Go to the point of no return" : undefined}
        </NoReturn>
      )}
    </Viewer>
  );
}

type NoReturnProps = {
  readonly execution: Execution;
  readonly text?: string;
  /** Missing in the served page, where the button only reserves its space. */
  readonly onClick?: () => void;
  readonly children?: string | undefined;
};

/** The button of the search, and its result. */
export const NoReturn = ({ execution, text, onClick, children }: NoReturnProps) =>
  execution.violations.length > 0 && (
    <div className="lc-no-return">
      <button type="button" className="lc-button" disabled={onClick === undefined} onClick={onClick}>
        {children ?? "Find the point of no return"}
      </button>
      <p aria-live="polite">{text}</p>
    </div>
  );
