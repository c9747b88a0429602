import { languageMarkOf, playerMessages } from "@lightcone/base";
import type { Staging } from "@lightcone/diagrams/scene";
import { describeMoves } from "@lightcone/games/client";
import type { ShownPlay } from "@lightcone/session/play/play";
import { withFormulas } from "../../ui/page/formulas.tsx";
import { useMessages } from "../../ui/page/language.tsx";

type ShownMovesProps = {
  readonly play: ShownPlay;
  readonly staging: Staging;
  /** The time that the scene has reached. */
  readonly micros: number;
};

/** The moves of the opponent's play, as the reader would press them. */
export function ShownMoves({ play: { script, turns }, staging, micros }: ShownMovesProps) {
  const t = useMessages(playerMessages);
  const current = turns.findLastIndex(({ now }) => now.micros < micros);
  return (
    turns.length > 0 && (
      <ol className="lc-shown-moves" aria-label={t("shownMoves")}>
        {describeMoves(script, staging, turns).map((press, place) => (
          <li
            key={place}
            {...languageMarkOf(staging.t, press)}
            aria-current={place === current ? "step" : undefined}
          >
            {withFormulas(press)}
          </li>
        ))}
      </ol>
    )
  );
}
