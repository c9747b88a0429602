/** Runs the searches of a game, and keeps the last result for as long as it is about the scene's code. */
import type { Execution } from "@lightcone/diagrams/executions";
import { describeMoves } from "@lightcone/diagrams/game";
import type { Setting } from "@lightcone/notebook/input-values";
import { useEffect, useEffectEvent, useState } from "react";
import { isLesson } from "../../session/session.ts";
import { perPicture } from "../fork/per-picture.ts";
import { endRequest, isSameGame, type Purpose, requestSearch, useGames } from "./games.ts";
import { showFailure } from "./in-view.ts";
import { type Finding, type FoundPlay, isSameSetting, searchGame } from "./search.ts";
import type { Game } from "./use-game.ts";
import { doubtAbout, type Verdict, verdictOn } from "./verdict.ts";

export type Result = {
  readonly purpose: Purpose;
  readonly verdict: Verdict;
  /** Missing if the search has stopped or failed. */
  readonly kind?: "hint" | "play" | "survived";
  /** `edits` of the game that was searched. */
  readonly edits: string;
  readonly play?: FoundPlay;
  /** The unchanged run in which the scene has begun the play. */
  readonly stagedIn?: Execution;
};

/** New values of inputs and a visit to Inspect can both replace the scene's component. */
const useResult = perPicture<Result>();

type Running = { readonly purpose: Purpose; readonly of: Game; readonly stopper: AbortController };

export function useSearch(game: Game | null) {
  const { own, set: setResult } = useResult();
  const [running, setRunning] = useState<Running | null>(null);
  const [status, setStatus] = useState("");
  const { request: latest } = useGames(game?.session.store);
  const request = game && latest && isSameGame(latest, game.address) ? latest : null;

  const begin = useEffectEvent(() => {
    endRequest(game!.session.store);
    setResult(undefined);
    setRunning({ purpose: request!.purpose, of: game!, stopper: new AbortController() });
  });
  useEffect(() => {
    if (request?.isReady) begin();
  }, [request]);
  useEffect(() => {
    if (running === null) return undefined;
    const { purpose, of, stopper } = running;
    void findingOf(running, setStatus).then((finding) => {
      if (stopper.signal.aborted) return;
      setRunning(null);
      setResult(conclude(of, purpose, finding));
    });
    return () => stopper.abort();
  }, [running, setResult]);

  const purpose = (request ?? running)?.purpose ?? null;
  const stop = () => {
    running?.stopper.abort();
    setRunning(null);
    if (game === null || purpose === null) return;
    if (request !== null) {
      endRequest(game.session.store);
      game.session.stopRun(game.address.cell);
    }
    setResult({
      purpose,
      edits: game.edits,
      verdict: { headline: "The search was stopped before it had a result." },
    });
  };
  const isAbout = (edits: string, setting: Setting = {}) =>
    edits === game?.edits && isSameSetting(setting, game.setting);
  const isOvertaken = running !== null && !(game?.isCurrent && isAbout(running.of.edits, running.of.setting));
  const isOutdated = own !== undefined && !isAbout(own.edits, own.play?.setting);
  const giveUp = useEffectEvent(() => (isOvertaken ? stop() : setResult(undefined)));
  useEffect(() => {
    if (isOvertaken || isOutdated) giveUp();
  }, [isOvertaken, isOutdated]);

  return {
    /** Of the search that is under way; null if there is none. */
    purpose,
    status: running === null ? "" : status,
    result: isOutdated || purpose !== null ? undefined : own,
    setResult,
    stop,
    start(wanted: Purpose) {
      if (game === null) return;
      const { goal, edits, isEdited, session, address } = game;
      stop();
      if (wanted === "hint" && goal.hint !== undefined && edits === "" && !isEdited)
        setResult(writtenHint(game));
      else
        void requestSearch(session, address, wanted).then(
          ({ hasFailed }) => hasFailed && showFailure(address.cell),
        );
    },
  };
}

function findingOf({ purpose, of, stopper: { signal } }: Running, onStatus: (status: string) => void) {
  const { session, address, runs, inputs, setting, goal } = of;
  return searchGame({
    ask: (question, options) =>
      session.ask(address.cell, { shown: address.picture, question }, { ...options, signal }),
    runs,
    inputs,
    current: setting,
    solution: goal.solution,
    isAttack: purpose === "attack",
    onStatus,
  });
}

const writtenHint = ({ goal, edits }: Game): Result => ({
  purpose: "hint",
  kind: "hint",
  edits,
  verdict: { headline: "Hint:", text: goal.hint },
});

/** Saves a repair, or gives the inputs the values of a play. */
function conclude(game: Game, purpose: Purpose, finding: Finding): Result {
  const { session, goal, edits } = game;
  const result = { purpose, edits, verdict: verdictOn(finding, purpose, game) };
  if (finding.kind === "failed") return result;
  if (finding.kind === "survived") {
    if (purpose === "attack" && doubtAbout(finding, goal) === null) game.achieve("repaired");
    return { ...result, kind: "survived" };
  }
  if (purpose === "hint" && finding.kind === "won") {
    // Other inputs, or the edits in a notebook, leave the author's idea intact if its solution still wins.
    const isAuthors =
      goal.solution !== undefined &&
      describeMoves(finding.script).join() === describeMoves(goal.solution).join();
    const isHintTrue = isAuthors && goal.hint !== undefined && !(isLesson(session) && game.isEdited);
    return isHintTrue ? writtenHint(game) : { ...result, kind: "hint" };
  }
  for (const [name, value] of Object.entries(finding.setting))
    if (value !== game.setting[name]) session.setInput(name, value, { isShown: true });
  return { ...result, kind: "play", play: finding };
}
