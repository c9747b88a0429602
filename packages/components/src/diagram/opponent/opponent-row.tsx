/** The row below a game: a hint, a search or its verdict, or the invitation to the second round. */
import { type DOMAttributes, useContext, useEffect, useEffectEvent } from "react";
import { cellAnchor, exerciseAnchor } from "../../page/anchors.ts";
import { showLine } from "../../page/show-line.ts";
import { SceneHostContext } from "../scene/context.ts";
import type { Game } from "./use-game.ts";
import type { Opponent } from "./use-opponent.ts";
import type { Verdict } from "./verdict.ts";

type RowProps = Pick<DOMAttributes<HTMLElement>, "onFocusCapture"> & {
  readonly game: Game;
  readonly search: Opponent["search"];
  /** Whether the scene has arrived at the reader's own win. */
  readonly hasWon: boolean;
};

export function OpponentRow({ game, search, hasWon, onFocusCapture }: RowProps) {
  const { purpose, result, status } = search;
  const win = useEffectEvent(() => {
    if (!game.isWon) game.achieve("won");
    search.setResult(undefined);
  });
  useEffect(() => {
    if (hasWon) win();
  }, [hasWon]);

  const { repair } = game.goal;
  const { repairCell } = game.address;
  // An embed has only one cell of its lesson, and a workbench covers the others.
  const isCovered = useContext(SceneHostContext)?.isInWorkbench;
  const isInPage = (id: string) => !isCovered && document.getElementById(id) !== null;
  const place = repair?.exercise === undefined ? cellAnchor(repairCell) : exerciseAnchor(repair.exercise);
  const hasRound = repair !== undefined && !game.isRepaired && isInPage(place);
  const invites = hasRound && purpose === null && result === undefined && (hasWon || game.isWon);
  const proof = result?.purpose === "attack" && result.kind !== undefined ? repair?.proof : undefined;
  const edit = () => {
    game.session.open(repairCell);
    showLine(repairCell, 1);
  };

  const action = actionOf(game, search);
  const verdict: Verdict | undefined =
    purpose !== null
      ? {
          headline:
            purpose === "attack" ? "The opponent is attacking your code…" : "Searching for a way to win…",
        }
      : invites
        ? { headline: "Second round:", text: repair.text }
        : result?.verdict;
  return (
    <div
      className="lc-opponent"
      role="group"
      aria-label="Opponent"
      tabIndex={-1}
      onFocusCapture={onFocusCapture}
    >
      <div>
        <div aria-live="polite" aria-atomic="true">
          {verdict && <Sentences {...verdict} />}
        </div>
        {status !== "" && <p className="lc-search-details">{status}</p>}
      </div>
      {invites &&
        (repair.exercise === undefined ? (
          <button type="button" className="lc-button" onClick={edit}>
            Edit the code
          </button>
        ) : (
          <a className="lc-button" href={`#${place}`}>
            Go to the exercise
          </a>
        ))}
      {proof !== undefined && isInPage(proof) && (
        <a className="lc-button" href={`#${proof}`}>
          See why no repair exists
        </a>
      )}
      {action && (
        // The second click of a double click must not stop the search that the first has begun.
        <button type="button" className="lc-button" onClick={({ detail }) => detail < 2 && action.run()}>
          {action.text}
        </button>
      )}
    </div>
  );
}

/** One button has all of these jobs, so that it keeps the focus. */
function actionOf({ goal, isEdited, isCurrent }: Game, { purpose, result, start, stop }: Opponent["search"]) {
  if (purpose !== null) return { text: "Stop", run: stop };
  if (result?.kind === "hint") return { text: "Show the solution", run: () => start("solution") };
  if (goal.attack === false) return null;
  const isAnswered = isCurrent && result?.purpose === "attack" && result.kind !== undefined;
  return isEdited && !isAnswered ? { text: "Attack my code", run: () => start("attack") } : null;
}

const Sentences = ({ headline, tone, text, details }: Verdict) => (
  <>
    <p>
      <b data-tone={tone}>{headline}</b> {text?.slice(0, 600)}
    </p>
    {details !== undefined && <p className="lc-search-details">{details}</p>}
  </>
);

/** What the reader has achieved in this game, also on earlier visits. */
export const Achieved = ({ game: { isWon, isRepaired, edits } }: { readonly game: Game }) =>
  (isWon || isRepaired) && (
    <span className="lc-achievement">
      <span aria-hidden="true">✓ </span>
      {isRepaired ? "Repaired" : "Won"}
      {isRepaired && edits === "" && " earlier"}
    </span>
  );
