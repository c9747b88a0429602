import {
  type Execution,
  type Fork,
  forkSentence,
  type Orientation,
  verdictSentences,
} from "@lightcone/diagrams/executions";
import { type Ref, useEffect, useRef, useState } from "react";
import { EventTable } from "../event-table.tsx";
import { FaultControls } from "./fault-controls.tsx";
import { OverlayButton } from "./overlay-button.tsx";
import { SearchingViewer } from "./point-of-no-return.tsx";
import type { Forking } from "./use-fork.ts";
import { shownEdits } from "./use-kept-faults.ts";

export type ForkedRunProps = {
  readonly original: Execution;
  readonly fork: Fork;
  readonly forking: Forking;
  readonly orientation: Orientation;
  /** Whether it appears above the original. */
  readonly isFirst: boolean;
  readonly onIntoCode: () => void;
  /** Returns an action that first moves the focus out of the changed run, which then disappears. */
  readonly leaving: (action: () => void) => () => void;
};

/** The opponent's play is not the reader's run, until the reader changes it. */
const namesOf = ({ edits }: Forking) =>
  shownEdits.has(edits)
    ? { label: "The changed run", heading: "The changed run", name: "the changed run" }
    : { label: "Your changed run", heading: "Your run", name: "your run" };

/** The changed run beside the original: the changes, the differences, and its own picture. */
export function ForkedRun({
  original,
  fork,
  forking,
  orientation,
  isFirst,
  onIntoCode,
  leaving,
}: ForkedRunProps) {
  const { isReplayed, pending, change } = forking;
  const [isTableOpen, setTableOpen] = useState(false);
  const { execution, inFork } = fork;
  const head = useRef<HTMLDivElement>(null);
  const { label, name } = namesOf(forking);
  useEffect(() => {
    // On a phone, it opens far below the picture.
    if (!isReplayed) head.current!.scrollIntoView({ block: "nearest" });
  }, [fork, isReplayed]);
  return (
    <section className="lc-fork" aria-label={label}>
      <ForkHead ref={head} {...{ fork, forking, onIntoCode, leaving }} />
      <p role="status">
        {forkSentence(original, fork)}{" "}
        {verdictSentences(original, fork).map((sentence) => (
          <b key={sentence}>{sentence} </b>
        ))}
      </p>
      <ul className="lc-fork-key" aria-hidden="true">
        <li className="lc-key-added">only in {name}</li>
        <li className="lc-key-changed">different</li>
        <li className="lc-key-gone">only in the original run</li>
      </ul>
      <SearchingViewer
        changes={forking}
        momentName={`Selected moment of ${name}`}
        takesPane={isFirst}
        execution={execution}
        orientation={orientation}
        focused={null}
        hovered={null}
        clicked={null}
        differences={inFork}
        faultControls={(event) => (
          <FaultControls
            key={event}
            execution={execution}
            event={event}
            isBusy={pending !== null}
            onChange={(edit) => change(edit, true)}
          />
        )}
      />
      <OverlayButton
        text="Overlay both runs"
        run={{ name: "the original run", execution: original }}
        others={[{ name, execution }]}
        orientation={orientation}
      />
      <details className="lc-as-table" onToggle={({ currentTarget }) => setTableOpen(currentTarget.open)}>
        <summary>Show {name} as table</summary>
        {isTableOpen && <EventTable execution={execution} isLive />}
      </details>
    </section>
  );
}

type ForkHeadProps = Pick<ForkedRunProps, "fork" | "forking" | "onIntoCode" | "leaving"> & {
  readonly ref?: Ref<HTMLDivElement>;
};

/** The reader's changes, and what can be done with them. */
function ForkHead({ fork, forking, onIntoCode, leaving, ref }: ForkHeadProps) {
  const { edits, pending, undo, discard } = forking;
  const { heading, name } = namesOf(forking);
  const { failures, loss, duplication } = fork.weakening;
  const givenUp = [
    failures && "nodes fail only as the model says",
    loss && "messages arrive",
    duplication && "messages arrive once",
  ].filter(Boolean);
  return (
    <div className="lc-fork-head" ref={ref}>
      <p>
        <b>{heading}:</b> {edits.map(({ words }) => words).join("; ")}.
        {givenUp.length > 0 && ` It no longer assumes that ${givenUp.join(", or that ")}.`}
      </p>
      <span>
        <button
          type="button"
          className="lc-button"
          aria-disabled={pending !== null}
          onClick={pending === null ? leaving(onIntoCode) : undefined}
        >
          Turn into code
        </button>
        {edits.length > 1 && (
          <button type="button" className="lc-button" onClick={edits.length === 2 ? leaving(undo) : undo}>
            Undo the last change
          </button>
        )}
        <button type="button" className="lc-button" onClick={leaving(discard)}>
          Discard {name}
        </button>
      </span>
    </div>
  );
}
