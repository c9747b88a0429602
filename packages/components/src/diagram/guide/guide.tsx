import { duration, type Layout } from "@lightcone/diagrams/executions";
import { useState, type KeyboardEvent } from "react";
import { stepsOf } from "./steps.ts";
import { withFormulas } from "../../page/formulas.tsx";

export type GuideProps = {
  readonly layout: Layout;
  /** The event at the time cursor. */
  readonly event: number | null;
  /** Null in the served page. */
  readonly onGo: ((event: number) => void) | null;
  readonly startsFolded?: boolean;
};

/** The captions of a guided run: a list, which folds to the current caption while the reader steps through it. */
export function Guide({ layout, event, onGo, startsFolded = false }: GuideProps) {
  const [isFolded, setFolded] = useState(startsFolded);
  const { execution, timetable } = layout;
  const steps = stepsOf(execution);
  if (steps.length === 0) return null;
  const lost = execution.captions!.length - steps.length;
  const current = steps.findLastIndex(
    (step) => event !== null && timetable.ranks[step.event]! <= timetable.ranks[event]!,
  );
  const previous = steps[current]?.event === event ? current - 1 : current;
  const isLast = current === steps.length - 1;
  const go = (step: number) => {
    if (steps[step] === undefined) return;
    setFolded(true);
    onGo?.(steps[step].event);
  };
  const onKeyDown = (press: KeyboardEvent) => {
    const step = { ArrowLeft: previous, ArrowRight: current + 1 }[press.key];
    if (step === undefined || press.altKey || press.ctrlKey || press.metaKey) return;
    press.preventDefault();
    go(step);
  };
  const button = { type: "button", className: "lc-button", disabled: onGo === null } as const;
  return (
    <div className="lc-guide" role="group" aria-label="Guided run" data-folded={isFolded || undefined}>
      <div className="lc-guide-bar" onKeyDown={onKeyDown}>
        <button {...button} aria-disabled={previous < 0} onClick={() => go(previous)}>
          Back
        </button>
        <button {...button} data-primary onClick={() => go(isLast ? 0 : current + 1)}>
          {current < 0 ? "Step through" : isLast ? "Start again" : "Next"}
        </button>
        <span>{current >= 0 && `${current + 1} of ${steps.length}`}</span>
        {(isFolded || current >= 0) && (
          <button {...button} onClick={() => setFolded(!isFolded)}>
            {isFolded ? "Show all" : "Show one"}
          </button>
        )}
      </div>
      <ol>
        {steps.map((step, place) => (
          <li key={place} aria-current={place === current ? "step" : undefined}>
            <b aria-hidden="true">{place + 1}</b>
            <span>
              {withFormulas(step.text)} <small>{duration(execution.events[step.event]!.at)}</small>
            </span>
          </li>
        ))}
      </ol>
      {lost > 0 && <p>{lost === 1 ? "One caption does" : `${lost} captions do`} not apply to this run.</p>}
      <p className="lc-unseen" aria-live="polite">
        {current >= 0 && withFormulas(`Step ${current + 1} of ${steps.length}: ${steps[current]!.text}`)}
      </p>
    </div>
  );
}
