/** Says why a search that found no attack proves nothing. Only an exercise says that a repair is right. */
import { gameMessages, translator, type Translator } from "@lightcone/base";
import type { StoredGoal } from "@lightcone/simulation/parts";
import type { Survived } from "./search-game.ts";

export const isFinished = ({ searches, hasAllSettings }: Survived) =>
  hasAllSettings && searches.every((search) => search.isFinished);

export const countPlays = ({ searches }: Survived, moveSet: "buttons" | "everything") =>
  searches.reduce((sum, { tried }) => sum + tried[moveSet].plays, 0);

const countAllPlays = (survived: Survived) =>
  countPlays(survived, "buttons") + countPlays(survived, "everything");

/** The most specific reason why surviving this search says too little. */
export function explainInconclusive(
  survived: Survived,
  { repair }: StoredGoal,
  t = translator(gameMessages),
): string {
  if (repair?.exercise !== undefined) return t("exerciseDecides");
  if (repair?.proof !== undefined) return explainTheorem(survived, t);
  if (countAllPlays(survived) === 0 && survived.settings === 1) return t("noMovePossible");
  const [impossible] = survived.searches.flatMap(({ impossibleMove }) => impossibleMove ?? []);
  if (impossible !== undefined) return t("impossibleAttack", { move: impossible });
  const isThorough = survived.searches.every((search) => search.isFinished || search.seeded !== undefined);
  return t(isThorough && survived.hasAllSettings ? "provesNothing" : "longerSearch");
}

/** If no repair can exist, code survives only because of what the game leaves out. */
function explainTheorem(survived: Survived, t: Translator<typeof gameMessages>): string {
  const limit = t("theoremHolds");
  if (countAllPlays(survived) === 0) return limit;
  const moves = Math.max(...survived.searches.map((search) => search.moves));
  return `${limit} ${t("mayNeedMore", { moves: formatMoveCount(moves, t) })}`;
}

export function formatMoveCount(count: number, t: Translator<typeof gameMessages>): string {
  const key = (["oneMove", "twoMoves", "threeMoves", "fourMoves", "fiveMoves"] as const)[count - 1];
  return key === undefined ? t("manyMoves", { count }) : t(key);
}
