import type { ForkEdit } from "@lightcone/diagrams/executions";
import {
  editsOf,
  objectionTo,
  type Offer,
  positionOf,
  resumed,
  startOf,
  type Turn,
  turnsAfter,
} from "@lightcone/diagrams/game";
import type { Instant } from "@lightcone/diagrams/scene";
import { useContext, useEffect, useEffectEvent, useMemo, useState } from "react";
import { type AskRun, AskRunContext } from "../context.ts";
import { useFork } from "../fork/use-fork.ts";
import { areOfRun, shownEdits, useKeptFaults } from "../fork/use-kept-faults.ts";
import { insist } from "./insist.ts";
import type { StagedRun } from "./read-runs.ts";

/** What the reader has asked for last: the run of one panel after these turns. */
export type Wish = {
  readonly kind: "move" | "undo" | "reset" | "show";
  readonly panel: number;
  readonly turns: readonly Turn[];
  /** The instant of the move that is made or undone. */
  readonly now: Instant;
  /** The result of the cell at that time. */
  readonly of: readonly StagedRun[];
};

export type Changes = ReturnType<typeof useChanges>;

/** A picture keeps only edits. Those that a scene has made lead back to their turns, also after a visit to Inspect. */
const turnsByEdits = new WeakMap<readonly ForkEdit[], readonly Turn[]>();

/** The plays of the opponent. */
const shownTurns = new WeakSet<readonly Turn[]>();

/** Has the sandbox run the reader's moves. Only one run of a scene is changed at a time. */
export function useChanges(originals: readonly StagedRun[]) {
  const askRun = useContext(AskRunContext);
  const { faults } = useKeptFaults();
  const [wish, setWish] = useState<Wish | null>(null);
  const [awaited, setAwaited] = useState<Wish | null>(null);
  const kept = originals.findIndex(({ staging }, place) =>
    areOfRun(faults, staging.execution.fingerprint, place),
  );
  const panel = Math.min(wish?.panel ?? Math.max(0, kept), originals.length - 1);
  const { name, staging: original } = originals[panel]!;
  const { skipped, fingerprint, appearance } = original.execution;
  const ask: AskRun | null =
    askRun &&
    ((question) =>
      askRun({ ...question, ...(skipped && { skipped }), ...(name !== "" && { of: { run: panel } }) }));
  const forking = useFork(ask, fingerprint, panel);
  const { fork, edits, without } = forking;

  // Edited code can give the same run and still react differently to a fault. A game begins again, and other faults are repeated.
  const isGame = appearance?.goal !== undefined || appearance?.moves !== undefined;
  const [seen, setSeen] = useState(originals);
  const isStale = seen !== originals;

  const changed = useMemo(() => {
    if (fork === null || isStale) return null;
    const turns = turnsByEdits.get(edits);
    const position = turns ? positionOf(original, turns, fork) : resumed(original, { edits, without }, fork);
    return { panel, position, isShown: shownTurns.has(position.turns) };
  }, [fork, isStale, edits, without, original, panel]);
  const starts = useMemo(() => originals.map(({ staging }) => startOf(staging)), [originals]);
  const positions = changed === null ? starts : starts.with(panel, changed.position);

  const grant = useEffectEvent(async (granted: Wish) => {
    const { kind, turns, now } = granted;
    const before = positions[panel]!;
    const wanted = editsOf(turns);
    turnsByEdits.set(wanted, turns);
    if (shownTurns.has(turns)) shownEdits.add(wanted);
    await insist(forking, {
      edits: wanted,
      cuts: turns.at(-1)!.edits.some(({ edit }) => edit.kind === "partition"),
      before,
      objection: (other) => (kind === "move" ? objectionTo(before, now, other) : null),
    });
    setAwaited((latest) => (latest === granted ? null : latest));
  });
  // A wish for another panel needs a render first, which connects `forking` with that run.
  useEffect(() => {
    if (awaited !== null) void grant(awaited);
  }, [awaited]);

  const renew = useEffectEvent(() => {
    setSeen(originals);
    setWish(null);
    setAwaited(null);
    if (fork === null && forking.pending === null) return;
    if (isGame) forking.discard();
    else forking.accept();
  });
  useEffect(() => {
    if (isStale) renew();
  }, [isStale, originals]);

  const request = (asked: Omit<Wish, "of">) => {
    const next = { ...asked, of: originals };
    // Two runs side by side may have the same fingerprint, so the other one's changes are dropped here.
    if (next.turns.length === 0 || next.panel !== panel) forking.discard();
    setWish(next);
    setAwaited(next.turns.length === 0 ? null : next);
  };
  return {
    forking,
    /** Asks the run that is changed, or else the first one. */
    ask,
    changed,
    /** For each panel. */
    positions,
    wish: wish?.of === originals ? wish : null,
    /** Whether the cell has a new result, with which the scene is about to begin again. */
    isStale,
    /** Whether a game begins again before the reader's last move has been answered. */
    dropsMove: isStale && isGame && awaited?.kind === "move",
    canChange: askRun !== null,
    isBusy: awaited !== null || forking.pending !== null,
    move: (at: number, offer: Offer) =>
      request({ kind: "move", panel: at, turns: turnsAfter(positions[at]!, offer), now: offer.now }),
    undo() {
      const { turns } = positions[panel]!;
      if (turns.length > 0)
        request({ kind: "undo", panel, turns: turns.slice(0, -1), now: turns.at(-1)!.now });
    },
    show(at: number, turns: readonly Turn[]) {
      shownTurns.add(turns);
      request({ kind: "show", panel: at, turns, now: { micros: 0, event: 0 } });
    },
    reset: () => request({ kind: "reset", panel, turns: [], now: { micros: 0, event: 0 } }),
  };
}
