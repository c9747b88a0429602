import { useGames } from "../../figures/opponent/use-games.ts";
import { showFailure, showSearch } from "../../figures/opponent/in-view.ts";
import { useCells } from "../../ui/page/context.ts";
import { isLocked } from "../../session/accepted.ts";
import { type GameAddress, requestSearch } from "../../session/play/games.ts";
import { isLesson } from "../../session/session.ts";
import { chainOf, runSetAside, shownOutput } from "../../session/shown-output.ts";

type AttackButtonProps = {
  readonly id: string;
  /** Shows the result of the game's cell in a workbench. Without it, the page scrolls to the game. */
  readonly onGame?: (cell: string) => void;
};

/** Runs an edited cell, and lets the opponent attack it in the nearest game that uses it. */
export function AttackButton({ id, onGame }: AttackButtonProps) {
  const { session, state } = useCells(id);
  const placeOf = (cell: string) => session.cells().findIndex((one) => one.id === cell);
  const distanceTo = ({ cell }: GameAddress) => Math.abs(placeOf(cell) - placeOf(id));
  const games = useGames(session)
    .filter(({ cell }) => chainOf(state, cell).includes(id) && !isLocked(state, cell))
    .sort((a, b) => distanceTo(a) - distanceTo(b));
  const game = games.find(({ repairCell }) => repairCell === id) ?? games[0];
  if (game === undefined) return null;
  const attack = async (button: HTMLElement) => {
    if (game.cell !== id && !shownOutput(state, id).isCurrent) session.run(id);
    if (isLesson(session) && runSetAside(session.store.get(), game.cell))
      session.showLesson(game.cell, false);
    onGame?.(game.cell);
    const focused = document.activeElement;
    // A workbench does not have the recorded outputs of other cells.
    const { hasFailed } = await requestSearch(session, game, "attack", {
      hasRecording: onGame === undefined,
    });
    if (document.activeElement !== focused || !button.isConnected) return; // the reader is busy elsewhere
    if (hasFailed) showFailure(id, game.cell);
    else showSearch(game.cell);
  };
  return (
    <button
      type="button"
      className="lc-button lc-attack"
      onClick={({ currentTarget }) => void attack(currentTarget)}
    >
      Attack my code
    </button>
  );
}
