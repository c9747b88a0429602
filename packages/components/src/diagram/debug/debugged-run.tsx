import {
  type EventAddress,
  type Execution,
  type OpenedRun,
  readOpenedRun,
  type RunAddress,
} from "@lightcone/diagrams/executions";
import { useContext, useRef, useState } from "react";
import { AskRunContext } from "../context.ts";
import { ForkableRun, type ForkableRunProps } from "../fork/forkable-run.tsx";
import { DebuggingContext, OpeningContext } from "./debug-context.ts";
import { InnerRun } from "./inner-run.tsx";

type State = {
  /** The execution that `opened` replaces. */
  readonly given: Execution;
  readonly opened: OpenedRun | null;
  readonly of: RunAddress | null;
  readonly status: string;
};

/** A run that the reader can replace by another part of it, by its shrunk version, or by the run before shrinking. */
export function DebuggedRun({ execution: given, ...picture }: ForkableRunProps) {
  const ask = useContext(AskRunContext);
  const first = useContext(OpeningContext);
  const [held, hold] = useState<State | null>(null);
  const state = held?.given === given ? held : { given, opened: null, of: null, status: "" };
  const { opened, of, status } = state;
  const latest = useRef(0);

  async function open(next: RunAddress | null, at?: EventAddress) {
    const request = ++latest.current;
    hold({
      ...state,
      status: next?.size === "shrunk" && at === undefined ? "Shrinking the run…" : "Opening the run…",
    });
    const answer = readOpenedRun(await ask!({ kind: "open", of: next ?? {}, ...(at && { at }) }));
    if (request !== latest.current) return;
    if (answer.kind === "refused") return hold({ ...state, status: answer.message });
    const known = answer.execution.fingerprint === given.fingerprint ? first?.failure : null;
    hold({
      given,
      opened: { ...answer, failure: known ?? answer.failure },
      of: next,
      status: answer.note ?? "",
    });
  }

  const other = first?.isEvidence ? others.original : others.shrunk;
  const actions = ask !== null && !first?.isFromHistory && (
    <button
      type="button"
      className="lc-button"
      onClick={() => void open(of === null ? { size: other.size } : null)}
    >
      {of === null ? other.there : other.back}
    </button>
  );
  const execution = opened?.execution ?? given;
  return (
    <DebuggingContext
      value={{
        execution,
        opening: opened ?? first,
        open: ask && ((at) => void open(of, at)),
        actions,
        status,
      }}
    >
      <InnerRun of={of} skipped={execution.skipped}>
        <ForkableRun execution={execution} {...picture} />
      </InnerRun>
    </DebuggingContext>
  );
}

const others = {
  shrunk: { size: "shrunk", there: "Shrink", back: "Show the original run" },
  original: { size: "original", there: "Show the original run", back: "Show the shrunk run" },
} as const;
