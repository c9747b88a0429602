import { verdictMessages } from "@lightcone/base";
import { useEffect, useRef, useState, type ReactNode } from "react";
import { PythonGuide } from "./python-guide.tsx";
import { useMessages } from "../page/language.tsx";

type StuckPanelProps = {
  /** From the vaguest to the clearest. */
  readonly hints: readonly ReactNode[];
  /** It waits behind a button of its own. */
  readonly solution?: ReactNode;
  /** More buttons for the row of choices. */
  readonly choices?: ReactNode;
  /** More help, below that row. */
  readonly children?: ReactNode;
};

/** All help with a task of any kind. It opens with the first hint. */
export function StuckPanel({ hints, solution, choices, children }: StuckPanelProps) {
  const t = useMessages(verdictMessages);
  const [count, setCount] = useState(1);
  const [isSolutionOpen, setSolutionOpen] = useState(false);
  const panel = useRef<HTMLDivElement>(null);
  const newest = useRef<HTMLDivElement>(null);
  // A screen reader reads the hint that has the focus. After the last one, its button is gone.
  useEffect(() => {
    bringIntoView(panel.current);
    (newest.current ?? panel.current)!.focus();
  }, [count]);
  return (
    <div className="lc-stuck" role="group" {...t.label("help")} tabIndex={-1} ref={panel}>
      {hints.length === 0 && !solution && !children && <p>{t.node("noHints")}</p>}
      {hints.slice(0, count).map((hint, place) => (
        <div key={place} className="lc-stuck-hint" tabIndex={-1} ref={place === count - 1 ? newest : null}>
          <b>
            {hints.length === 1
              ? t.node("hint")
              : t.node("hintOf", { number: place + 1, total: hints.length })}
          </b>{" "}
          {hint}
        </div>
      ))}
      <div className="lc-stuck-choices">
        {count < hints.length && (
          <button type="button" className="lc-button" onClick={() => setCount(count + 1)}>
            {t.node("nextHint")}
          </button>
        )}
        {solution && (
          <button type="button" className="lc-button" onClick={() => setSolutionOpen(!isSolutionOpen)}>
            {isSolutionOpen ? t.node("hideSolution") : t.node("showSolution")}
          </button>
        )}
        <PythonGuide className="lc-button" />
        {choices}
      </div>
      {isSolutionOpen && <div ref={bringIntoView}>{solution}</div>}
      {children}
    </div>
  );
}

const bringIntoView = (element: HTMLElement | null): void =>
  void element?.scrollIntoView({ block: "nearest", behavior: "instant" });
