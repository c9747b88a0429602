/** Saves the reader's winning attack, and repeats it against their repair. */
import { inOneLanguage } from "@lightcone/base";
import type { ReplayQuestion } from "@lightcone/contract";
import { goalOf } from "@lightcone/games/rules";
import { translatedName } from "@lightcone/diagrams/game";
import { describeMoves, parseScript } from "@lightcone/games/client";
import { type Setting, applySolution } from "@lightcone/cells/input-values";
import { valueOf } from "../inputs.ts";
import { awardWin, type Game } from "./game.ts";
import type { FailedAttack, Play, ShownPlay } from "./play.ts";
import { originalScene, sceneOf } from "./scene.ts";

/** The mark keeps the first win that can be repeated. Faults from Inspect cannot be repeated, because no menu offers them. */
export function saveWin(play: Play, game: Game): void {
  const turns = play.changes?.turns ?? [];
  const canRepeat = !turns.some(({ isUnchecked }) => isUnchecked);
  if (game.isWon && (game.savedAttack !== null || !canRepeat)) return;
  const run = sceneOf(play).story.steps.at(-1)!.panel;
  const attack = { run, setting: game.setting, turns };
  awardWin(game, canRepeat ? JSON.parse(JSON.stringify(attack)) : null);
}

type KnownAttack = Pick<FailedAttack, "owner" | "setting"> & Pick<ReplayQuestion, "run" | "turns">;

/** Saved work may be damaged, or older than the game's inputs. The sandbox checks the run and the turns. */
function readersAttack({ savedAttack, inputs }: Game): KnownAttack | null {
  const saved: KnownAttack = Object(savedAttack);
  if (!Array.isArray(saved.turns)) return null;
  const values: Setting = Object(saved.setting);
  if (inputs.some((input) => valueOf(input, values[input.name]) !== values[input.name])) return null;
  return {
    owner: "reader",
    run: saved.run,
    turns: saved.turns,
    setting: applySolution(inputs, [{ set: values }]),
  };
}

function authorsAttack(play: Play, { inputs, goal }: Game): KnownAttack | null {
  // Of runs side by side, the first is often one that cannot be won.
  const run = originalScene(play).positions.findLastIndex((position) => goalOf(position)?.solution);
  return run === -1
    ? null
    : { owner: "author", run, turns: null, setting: applySolution(inputs, goal.solution) };
}

/** The reader's attack against the code on the screen, or else the author's; null if neither can be played. */
export async function replayAttack(play: Play, game: Game, signal?: AbortSignal): Promise<ShownPlay | null> {
  const { session, address } = game;
  for (const attack of [readersAttack(game), authorsAttack(play, game)]) {
    if (attack === null || signal?.aborted) continue;
    const { owner, run, setting } = attack;
    const question: ReplayQuestion = { kind: "replay", run, turns: attack.turns };
    const answer = await session.ask(
      address.cell,
      { shown: address.picture, question },
      { inputs: setting, ...(signal && { signal }) },
    );
    if (answer.type !== "replay") continue;
    const { isWon, turns, script, skipped } = answer.data;
    const shown = { run, setting, turns, script };
    return isWon ? { ...shown, kind: "won" } : { ...shown, kind: "repelled", owner, skipped };
  }
  return null;
}

export const replayWords = (attack: FailedAttack, game: Game): string =>
  inOneLanguage(() => describeReplay(attack, game));

function describeReplay({ owner, skipped, run }: FailedAttack, { t, stagings }: Game): string {
  const attack = t(owner === "reader" ? "yourAttack" : "authorsAttack");
  const count = skipped.length;
  if (count === 0) return t("replays", { attack });
  const staging = stagings[run]!;
  const haveLabels = parseScript(skipped, staging).every(
    ({ move }) => translatedName(staging, move) !== null,
  );
  const moves = haveLabels
    ? describeMoves(skipped, staging).map((text) => t("quoted", { text }))
    : t("skippedMoves", { count });
  return t("replaysWithout", { attack, moves, count });
}
