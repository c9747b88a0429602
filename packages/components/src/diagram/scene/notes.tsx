import type { Staging } from "@lightcone/diagrams/scene";
import type { Forking } from "../fork/use-fork.ts";
import { RunOutput } from "./run-output.tsx";

type NotesProps = { readonly forking: Forking; readonly stagings: readonly Staging[] };

/** What a scene says below its frame: the output of a changed run, mistakes in its options, and saved faults that belong to an earlier run. */
export function Notes({ forking: { fork, offered, refused, accept, discard }, stagings }: NotesProps) {
  const mistakes = new Set(stagings.flatMap(({ execution }) => execution.appearance?.mistakes ?? []));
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
