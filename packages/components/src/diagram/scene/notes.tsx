import type { Staging } from "@lightcone/diagrams/scene";
import { exerciseOfTest } from "@lightcone/notebook/exercises";
import { useContext } from "react";
import { ShownByContext } from "../context.ts";
import type { Forking } from "../fork/use-fork.ts";
import { RunOutput } from "./run-output.tsx";

type NotesProps = { readonly forking: Forking; readonly stagings: readonly Staging[] };

/** What a scene says below its frame: the output of a changed run, mistakes in its options, and saved faults that belong to an earlier run. */
export function Notes({ forking: { fork, offered, refused, accept, discard }, stagings }: NotesProps) {
  const shownBy = useContext(ShownByContext);
  const exercise = shownBy && exerciseOfTest(shownBy.cell);
  const answer = exercise ? shownBy.cells().find(({ id }) => id === exercise) : undefined;
  const mistakes = new Set(stagings.flatMap((staging) => mistakesIn(staging, answer?.source)));
  const button = (text: string, action: () => void) => (
    <button type="button" className="lc-button" onClick={action}>
      {text}
    </button>
  );
  return (
    <>
      {fork !== null && <RunOutput fork={fork} />}
      {[...mistakes].map((mistake) => (
        <p key={mistake} className="lc-scene-note lc-sc-bad-news">
          {mistake.slice(0, 600)}
        </p>
      ))}
      {offered !== null && (
        <p className="lc-scene-note">
          <b>This run has changed since these faults were added:</b>{" "}
          {offered.edits.map(({ words }) => words).join("; ")}.{" "}
          {button("Apply the faults to this run", accept)}
          {button("Discard the faults", discard)}
        </p>
      )}
      {refused?.isKept && <p className="lc-scene-note">{button("Discard the faults", discard)}</p>}
    </>
  );
}

/** In an exercise, the reader can correct only the options that the answer has. */
function mistakesIn(
  { execution: { appearance = {} } }: Staging,
  answer: string | undefined,
): readonly string[] {
  const { mistakes = [], failedOptions = [] } = appearance;
  if (answer === undefined) return mistakes;
  const words = new Set(answer.split(/\W+/));
  return mistakes.map((mistake, place) =>
    words.has(failedOptions[place]!)
      ? mistake
      : "The exercise cannot draw this run in its usual way, so the picture is simpler.",
  );
}
