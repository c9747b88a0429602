/** Decides what an attack means for the reader's edits. */
import { inOneLanguage } from "@lightcone/base";
import { explainInconclusive, type GameSearchResult } from "@lightcone/opponent/client";
import { isLesson } from "../session.ts";
import type { Game } from "./game.ts";
import type { Play, SearchResult } from "./play.ts";
import { replayAttack, replayWords } from "./replay.ts";
import { verdictOn } from "./verdict.ts";
import { tryLoad } from "../loading/loader.ts";

/** The caller awards the mark, because the code may change while the sandbox works. */
export type Judgment = Omit<SearchResult, "purpose" | "edits"> & { readonly earnsMark?: boolean };

export async function judgeAttack(
  play: Play,
  game: Game,
  finding: GameSearchResult,
  signal: AbortSignal,
): Promise<Judgment> {
  const { t } = game;
  const verdict = verdictOn(finding, "attack", game);
  if (finding.kind === "failed") return { kind: "failed", verdict };
  if (finding.kind === "threw" || finding.kind === "unjudged")
    return { kind: "play", verdict, found: finding };
  const review = await reviewEdits(game);
  const isRealTry = review?.isRealTry ?? false;
  if (finding.kind !== "survived") return { kind: "play", verdict, found: finding, isRealTry };
  if (review === null)
    return { kind: "failed", verdict: { headline: t("searchFailed"), text: t("checkNotLoaded") } };
  if (review.objection !== null)
    return { kind: "survived", verdict: { headline: t("notARepair"), text: review.objection } };

  const isUnrefuted = explainInconclusive(finding, game.goal) === null;
  const earnsMark = isUnrefuted && game.goal.hasChecks === true;
  const isSolvedExercise = game.goal.repair?.exercise !== undefined && game.isRepaired;
  const found = isUnrefuted || isSolvedExercise ? await replayAttack(play, game, signal) : null;
  const survived = { kind: "survived", verdict, isRealTry, earnsMark } as const;
  if (found === null) return survived;
  // A reader can move at moments that the search does not try.
  if (found.kind !== "repelled")
    return { kind: "play", verdict: verdictOn(found, "attack", game), found, isRealTry };
  if (!earnsMark && !isSolvedExercise) return survived;
  const details = inOneLanguage(() => {
    const { text, details: tried } = verdictOn(finding, "attack", game);
    return [text, tried].join(" ");
  });
  return { ...survived, found, verdict: { ...verdict, text: replayWords(found, game), details } };
}

/** Null if the code for this did not arrive. A notebook has no original code to compare with, and awards no marks. */
async function reviewEdits({ session, ownCode, goal, repairCell, t }: Game) {
  if (!isLesson(session)) return { isRealTry: false, objection: null };
  const rules = await tryLoad(() => import("@lightcone/cells/game-rules"));
  if (rules === null) return null;
  const { cells } = session.store.get();
  const edits = ownCode.map(({ id, source }) => ({
    id,
    source,
    original: cells[id]!.original,
    isSetup: goal.hasChecks === true, // with checks, only one cell may change
  }));
  const edit = rules.findRuleEdit(edits, goal.repair && repairCell);
  if (edit === undefined) return { isRealTry: edits.some(rules.changesCode), objection: null };
  const name = session.cells().find(({ id }) => id === edit.id)?.title ?? edit.id;
  return {
    isRealTry: false,
    objection: t("editedRules", { cell: name }),
  };
}
