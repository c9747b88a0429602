import { useRef, useState, type Ref } from "react";
import type { Forking } from "./use-fork.ts";
import type { IntoCode } from "./use-into-code.ts";

export type ForkNotesProps = {
  readonly forking: Forking;
  readonly intoCode: IntoCode;
  readonly ref: Ref<HTMLDivElement>;
  /** Returns an action that first moves the focus to the notes, for a button that then disappears. */
  readonly leaving: (action: () => void) => () => void;
};

/** What the page says about the reader's changes: pending, refused, offered again, or turned into code. */
export function ForkNotes({ forking, intoCode: { note, close }, ref, leaving }: ForkNotesProps) {
  const { pending, refused, offered, giveUpAssumption, accept, discard } = forking;
  const button = (text: string, action: () => void) => (
    <button type="button" className="lc-button" onClick={leaving(action)}>
      {text}
    </button>
  );
  return (
    <div className="lc-fork-notes" ref={ref} tabIndex={-1}>
      <div role="status" className={refused === null ? "lc-unseen" : "lc-refused"}>
        {pending !== null && `Running again with this change: ${pending.words}.`}
        {refused !== null && (
          <>
            <p>
              <b>
                {refused.isKept
                  ? "The saved faults cannot be applied."
                  : refused.assumption === null
                    ? "This change cannot be made."
                    : "The model does not allow this."}
              </b>{" "}
              {refused.message}
            </p>
            {refused.assumption !== null && button(`Try without “${refused.assumption}”`, giveUpAssumption)}
            {refused.isKept && button("Discard the faults", discard)}
          </>
        )}
      </div>
      {offered !== null && (
        <div className="lc-fork-note">
          <p>
            <b>This run has changed since these faults were added:</b>{" "}
            {offered.edits.map(({ words }) => words).join("; ")}.
          </p>
          {button("Apply the faults to this run", accept)}
          {button("Discard the faults", discard)}
        </div>
      )}
      <div className={note === null ? undefined : "lc-fork-note"}>
        <p aria-live="polite">{note?.text}</p>
        {note?.code !== undefined && <CodeToCopy code={note.code} />}
        {note?.undo !== undefined && button("Undo the code change", note.undo)}
        {note?.code !== undefined && button("Hide the code", close)}
      </div>
    </div>
  );
}

function CodeToCopy({ code }: { readonly code: string }) {
  const block = useRef<HTMLPreElement>(null);
  const [outcome, setOutcome] = useState("");
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(code);
      setOutcome("Copied.");
    } catch {
      getSelection()?.selectAllChildren(block.current!);
      setOutcome("The browser does not let this page copy. The code is selected: copy it yourself.");
    }
  };
  return (
    <>
      <pre translate="no" ref={block} tabIndex={0} role="group" aria-label="Your faults as code">
        {code}
      </pre>
      <p aria-live="polite">{outcome}</p>
      <button type="button" className="lc-button" onClick={() => void copy()}>
        Copy
      </button>
    </>
  );
}
