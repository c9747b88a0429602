/** Decides what the page shows after an attack on the reader's edits: a play, or that there is none. It never praises. */
import { inOneLanguage } from "@lightcone/base";
import type { GameSearchResult } from "@lightcone/games/client";
import { isLesson } from "../session.ts";
import type { Game } from "./game.ts";
import type { Play, SearchResult } from "./play.ts";
import { replayAttack, replayWords } from "./replay.ts";
import { verdictOn } from "./verdict.ts";

export type Judgment = Omit<SearchResult, "purpose" | "edits">;

export async function judgeAttack(
  play: Play,
  game: Game,
  finding: GameSearchResult,
  signal: AbortSignal,
): Promise<Judgment> {
  const verdict = verdictOn(finding, "attack", game);
  if (finding.kind === "failed") return { kind: "failed", verdict };
  if (finding.kind === "threw" || finding.kind === "unjudged")
    return { kind: "play", verdict, found: finding };
  const isRealTry = isLesson(game.session) && game.isEdited;
  if (finding.kind !== "survived") return { kind: "play", verdict, found: finding, isRealTry };

  // A reader can move at moments that the search does not try.
  const found = await replayAttack(play, game, signal);
  if (found !== null && found.kind !== "repelled")
    return { kind: "play", verdict: verdictOn(found, "attack", game), found, isRealTry };
  const survived = { kind: "survived", verdict, isRealTry } as const;
  // An attack that fails looks like a proof, so only code that has passed an exercise shows it.
  if (found === null || !game.isRepaired) return survived;
  const details = inOneLanguage(() => {
    const { text, details: tried } = verdictOn(finding, "attack", game);
    return [text, tried].join(" ");
  });
  return { ...survived, found, verdict: { ...verdict, text: replayWords(found, game), details } };
}
