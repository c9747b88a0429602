/** Attacks a stored repair as the page attacks a reader's edit. */
import type { StoredGoal } from "@lightcone/diagrams/game";
import { describeLimit, type FoundPlay, type GameSearchResult, searchGame } from "@lightcone/games/client";
import { applySolution, listSettings } from "@lightcone/cells/input-values";
import type { ExecuteOptions } from "../execute/execute.ts";
import { playText } from "../cells/finding.ts";
import { fetchAnswers, type Game } from "./game.ts";

/** A "refuted" repair has lost, or has failed its duty or a check. */
export type RepairVerdict = {
  readonly kind: "survived" | "refuted" | "broken";
  readonly details: readonly string[];
};

export async function judgeRepair(
  game: Game,
  goal: StoredGoal,
  options: ExecuteOptions,
): Promise<RepairVerdict> {
  const inputs = (goal.inputs ?? []).flatMap((name) => game.inputs.filter((input) => input.name === name));
  const usual = applySolution(inputs);
  const finding = await searchGame({
    async ask(question, { inputs: changed }) {
      const [answer] = await fetchAnswers(game, [{ changed, question }], options);
      return answer!;
    },
    runs: game.goals.flatMap((one, run) => (one ? [run] : [])),
    sample: listSettings(inputs, goal.solution),
    usual,
    current: usual,
    isAttack: true,
    prefersSolution: false,
    onStatus() {},
  });
  return verdictOn(finding);
}

function verdictOn(finding: GameSearchResult): RepairVerdict {
  if (finding.kind === "failed") return { kind: "broken", details: [finding.message] };
  if (finding.kind === "survived") return { kind: "survived", details: [] };
  const { kind, choiceSeed } = finding;
  const seedNote = `The code draws random numbers, and this play has the seed ${choiceSeed} for them (\`choiceSeed: ${choiceSeed}\`).`;
  const caseNote =
    finding.case === undefined ? [] : [`This happens in run ${finding.case + 1} of the scene's \`cases\`.`];
  return {
    kind: kind === "won" || kind === "idle" ? "refuted" : "broken",
    details: [failureIn(finding), ...caseNote, ...(choiceSeed === undefined ? [] : [seedNote])],
  };
}

function failureIn(found: FoundPlay): string {
  const play = playText(found.setting, found.script);
  switch (found.kind) {
    case "idle":
      return `${play === "[]" ? "Without a move" : `In the play ${play}`}, it fails ${found.failedChecks ? "a check" : "the duty"}: ${found.duty}`;
    case "won":
      return `It loses to ${play}.`;
    case "threw":
      return `The code throws in the play ${play}.`;
    case "unjudged":
      if (found.limit === undefined) return `The goal cannot judge the play ${play}.`;
      return `${describeLimit(found.limit).says} The play is ${play}.`;
  }
}
