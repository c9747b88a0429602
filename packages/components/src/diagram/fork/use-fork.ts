import {
  describeFault,
  type Execution,
  type Fork,
  type ForkEdit,
  forkQuestion,
  readForkAnswer,
  type Refusal,
} from "@lightcone/diagrams/executions";
import { useEffect, useEffectEvent, useRef, useState } from "react";
import type { AskRun } from "../context.ts";
import { areOfRun, type Faults, panelsOfEdits, useKeptFaults } from "./use-kept-faults.ts";

/** The reader's changes to a run, and the resulting run. */
export type Forking = Changes & {
  /** Null without changes. */
  readonly fork: Fork | null;
  /** Whether the fork comes from kept faults, and not from an action of the reader. */
  readonly isReplayed: boolean;
  /** The change whose answer is pending. */
  readonly pending: ForkEdit | null;
  readonly refused: Refused | null;
  /** The saved faults of this picture, if they were added to a run that has since changed. */
  readonly offered: Faults | null;
  /** Changes the original run, or with `isMore`, the changed run. */
  readonly change: (edit: ForkEdit, isMore: boolean) => void;
  /** Replaces all changes, unless `objection` gives a reason against the new run. Resolves with nothing if it is superseded. */
  readonly replace: (changes: Changes, objection: Objection) => Promise<Fork | Refusal | undefined>;
  /** Repeats the refused change without the assumption that forbids it. */
  readonly giveUpAssumption: () => void;
  /** Applies the offered faults to this run. */
  readonly accept: () => void;
  /** Forgets a refusal of the reader's last change. */
  readonly dismiss: () => void;
  readonly undo: () => void;
  readonly discard: () => void;
  /** Keeps discarded faults again. They are replayed when the picture shows their run. */
  readonly restore: (faults: Faults) => void;
};

export type Refused = Omit<Refusal, "kind"> & {
  /** Whether the refused changes are kept faults. */
  readonly isKept: boolean;
};

type Changes = { readonly edits: readonly ForkEdit[]; readonly without: readonly string[] };

type Objection = (changed: Execution) => string | null;

/** Where changes come from: the reader, or faults that were kept for this run or for another one. */
type Origin = "reader" | "this run" | "another run";

type State = Changes &
  Pick<Forking, "fork" | "isReplayed" | "pending"> & {
    readonly refused: (Refused & { readonly attempt: Changes; readonly origin: Origin }) | null;
  };

const unchanged: State = {
  edits: [],
  without: [],
  fork: null,
  isReplayed: false,
  pending: null,
  refused: null,
};

/**
 * Manages the forks of a run. Every change sends a new question to the run, and the latest answer is shown. `of` is
 * the run's fingerprint: a different run starts without changes, and the same run keeps them when it runs again.
 */
export function useFork(ask: AskRun | null, of: string, panel: number): Forking {
  const { faults, keep, isSaved } = useKeptFaults();
  const [held, hold] = useState({ of, state: unchanged });
  const state = held.of === of ? held.state : unchanged;
  const setState = (next: State | ((before: State) => State)) =>
    hold((before) => ({
      of,
      state: typeof next === "function" ? next(before.of === of ? before.state : unchanged) : next,
    }));
  const latest = useRef(0);
  // An answer may be about another run if the picture has changed or disappeared in the meantime.
  useEffect(
    () => () => {
      latest.current++;
      hold((before) =>
        before.state.pending ? { ...before, state: { ...before.state, pending: null } } : before,
      );
    },
    [of],
  );

  const discard = () => {
    latest.current++;
    setState(unchanged);
    keep(null);
  };
  const attempt = async ({ edits, without }: Changes, origin: Origin = "reader", objection?: Objection) => {
    const edit = edits.at(-1);
    if (ask === null || edit === undefined) return void discard();
    const request = ++latest.current;
    const isReplayed = origin === "this run";
    setState((before) => ({ ...before, pending: edit, refused: null }));
    const answered = async () => readForkAnswer(await ask(forkQuestion(edits, without)));
    let answer = await answered();
    // While all cells run, each of them interrupts the question.
    for (let tries = 0; isReplayed && tries < mostTries && request === latest.current; tries++)
      if (answer.kind === "refused" && answer.code === "interrupted") answer = await answered();
    if (request !== latest.current) return undefined;
    const reason = answer.kind === "fork" && objection?.(answer.execution);
    if (reason) answer = { kind: "refused", message: reason, assumption: null };
    if (answer.kind === "refused") {
      const refused = { ...answer, isKept: origin !== "reader", attempt: { edits, without }, origin };
      setState((before) => ({ ...before, pending: null, refused }));
      return answer;
    }
    // The words of a fault name the times and messages of the run that it was added to.
    const told =
      origin === "another run" ? edits.map((one) => ({ ...one, words: describeFault(one.edit) })) : edits;
    setState({ edits: told, without, fork: answer, isReplayed, pending: null, refused: null });
    panelsOfEdits.set(told, panel);
    keep({ edits: told, without, of, fingerprint: answer.execution.fingerprint });
    return answer;
  };

  const { edits, without, fork, pending, refused } = state;
  const isUntouched = fork === null && pending === null && refused === null;
  // The sandbox checks the edits, and nothing reads them before it has accepted them.
  const applyKept = (origin: Origin) => faults && void attempt(faults as Faults & Changes, origin);
  const replay = useEffectEvent(() => applyKept("this run"));
  const isDue = ask !== null && isUntouched && areOfRun(faults, of, panel) && faults!.edits.length > 0;
  useEffect(() => {
    if (isDue) replay();
  }, [isDue, of]);

  return {
    ...state,
    offered: isSaved && isUntouched && faults !== undefined && faults.of !== of ? faults : null,
    change: (edit, isMore) => void attempt({ edits: isMore ? [...edits, edit] : [edit], without }),
    replace: (changes, objection) => attempt(changes, "reader", objection),
    giveUpAssumption() {
      if (refused === null || refused.assumption === null) return;
      const { attempt: tried, assumption, origin } = refused;
      void attempt({ edits: tried.edits, without: [...tried.without, assumption] }, origin);
    },
    accept: () => applyKept("another run"),
    dismiss() {
      if (refused !== null && !refused.isKept) setState((before) => ({ ...before, refused: null }));
    },
    undo: () => void attempt({ edits: edits.slice(0, -1), without }),
    discard,
    restore: keep,
  };
}

/** More than the cells of a notebook. */
const mostTries = 1_000;
