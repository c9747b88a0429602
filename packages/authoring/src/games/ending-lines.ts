import { counted } from "@lightcone/base";
import { playText } from "../cells/finding.ts";
import type { Game, Trial } from "./game.ts";

/** The output of `check --endings` for one game: each last caption, and under it each final state with its shortest play. */
export function endingLines(cell: string, { goals }: Game, trials: readonly Trial[]): string[] {
  const surveys = trials.flatMap(({ surveyed, run, changed }) =>
    surveyed ? { ...surveyed, run, changed } : [],
  );
  return [...Map.groupBy(surveys, ({ run }) => run)].flatMap(([run, own]) => {
    const all = own.flatMap(({ endings, changed }) =>
      endings.map(({ caption, state, script }) => ({
        caption,
        state,
        play: playText(changed, script),
        steps: script.length + Object.keys(changed).length,
      })),
    );
    all.sort((a, b) => a.steps - b.steps);
    const plays = own.reduce((sum, one) => sum + one.plays, 0);
    const name = goals.length > 1 ? `${cell}, run ${run + 1}` : cell;
    const settings = own.length > 1 ? ` with ${own.length} settings of the inputs` : "";
    const extent = own.every(({ isFinished }) => isFinished) ? "finished" : "did not finish";
    const lines = [`Endings of ${name} (${counted(plays, "play")}${settings}; the search ${extent})`];
    for (const [caption, endings] of Map.groupBy(all, (ending) => ending.caption)) {
      lines.push(`  ${caption}`);
      for (const [state, [shortest]] of Map.groupBy(endings, (ending) => ending.state))
        lines.push(`    ${shortest!.play}`, `      ${state}`);
    }
    return lines;
  });
}
