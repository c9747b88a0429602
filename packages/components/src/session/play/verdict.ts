/** What the page concludes from a search, and how it says that. All functions are pure. */
import { counted, listed } from "@lightcone/base";
import { duration } from "@lightcone/diagrams/executions";
import { describeMoves, movesIn, type StoredGoal } from "@lightcone/diagrams/game";
import type { LessonInput } from "@lightcone/lessons";
import type { Setting } from "@lightcone/notebook/input-values";
import { valueText } from "../inputs.ts";
import type { Purpose } from "./games.ts";
import type { Finding, FoundPlay, Survived } from "./search.ts";

export type Verdict = {
  readonly headline: string;
  readonly tone?: "good" | "bad";
  readonly text?: string | undefined;
  /** What the search has tried. */
  readonly details?: string;
};

type Rules = { readonly goal: StoredGoal; readonly inputs: readonly LessonInput[] };

export function verdictOn(finding: Finding, purpose: Purpose, rules: Rules): Verdict {
  if (finding.kind === "survived")
    return {
      ...(purpose === "attack"
        ? survivalOf(finding, rules.goal)
        : { headline: "The search found no way to win." }),
      details: triedWords(finding, rules),
    };
  const values = listed(valuesIn(finding.setting, rules).map(({ label, value }) => `“${label}” at ${value}`));
  const withValues = values && ` with ${values}`;
  if (finding.kind === "failed")
    return { headline: `The search failed${withValues}.`, tone: "bad", text: finding.message };
  if (finding.kind === "idle")
    return { headline: "Your code does not do its job.", tone: "bad", text: finding.duty };
  const moves = movesIn(finding.turns).length;
  const how = moves > 0 ? ` in ${movesWords(moves)}${withValues}` : withValues || " without a move";
  if (finding.kind === "threw") return { headline: `The opponent made the code throw${how}.`, tone: "bad" };
  if (finding.kind === "unjudged")
    return {
      headline: "This play cannot be judged.",
      tone: "bad",
      text: "The run is too long, or the goal cannot read its states.",
    };
  if (purpose === "attack") return { headline: `Your code lost${how}.`, tone: "bad" };
  if (purpose === "solution") return { headline: `This solution wins${how}.` };
  return { headline: "Hint:", text: hintFrom(finding, rules) };
}

function hintFrom(play: FoundPlay, rules: Rules): string {
  const input = rules.inputs.find(({ name, value }) => play.setting[name] !== value);
  if (input !== undefined) return `Try another value of “${input.label}”.`;
  const [first] = describeMoves(play.script);
  if (first !== undefined) return `From the start, one winning play begins with: ${first}.`;
  return `The run reaches the goal without a move${rules.inputs.length > 0 ? " if the inputs keep their first values" : ""}.`;
}

const isFinished = ({ searches, hasAllSettings }: Survived) =>
  hasAllSettings && searches.every((search) => search.isFinished);

const playsIn = ({ searches }: Survived, reach: "buttons" | "everything") =>
  searches.reduce((sum, { tried }) => sum + tried[reach].plays, 0);

/** Why surviving this search is not a repair; null if it is one. */
export function doubtAbout(survived: Survived, { repair, solution }: StoredGoal): string | null {
  if (repair?.proof !== undefined) return limitWords(survived);
  if (playsIn(survived, "buttons") + playsIn(survived, "everything") === 0 && survived.settings === 1)
    return "No move was possible, so this says nothing about your code.";
  if (!survived.searches.every(({ hasDuty }) => hasDuty))
    return "This game does not check that your code still does its job.";
  if (!isFinished(survived)) return "A longer search might find one.";
  return (repair ?? solution)
    ? null
    : "The search did not try the original code, so it cannot say whether your edit has repaired anything.";
}

/** If no repair can exist, code survives only because of what the game leaves out. */
function limitWords(survived: Survived): string {
  const limit = "The search is limited, and the theorem still holds.";
  if (playsIn(survived, "buttons") + playsIn(survived, "everything") === 0) return limit;
  const moves = Math.max(...survived.searches.map((search) => search.moves));
  return `${limit} An attack on your code may need more than ${movesWords(moves)}, or longer delays or runs than this game offers.`;
}

function survivalOf(survived: Survived, goal: StoredGoal): Verdict {
  const doubt = doubtAbout(survived, goal);
  return doubt === null
    ? {
        headline: "Your repair held.",
        tone: "good",
        text: "No attack was found, and your code still works in the game’s test run.",
      }
    : { headline: "The opponent found no attack.", text: doubt };
}

function triedWords(survived: Survived, { inputs }: Rules): string {
  const { searches, settings, hasAllSettings } = survived;
  const names = listed(inputs.map(({ label }) => `“${label}”`));
  const plays = playsIn(survived, "everything");
  const horizonMs = Math.min(...searches.map((search) => search.horizonMs));
  return [
    inputs.length > 0 &&
      `The search tried ${hasAllSettings ? "all" : "a sample of"} ${counted(settings, "setting")} of ${names}.`,
    plays > 0 && playsWords(survived),
    searches.some(({ hasTriedSolution }) => hasTriedSolution) && "The known solution does not win.",
    plays > 0 && `Each run could go on for at least ${duration(horizonMs * 1_000)} after its first move.`,
    isFinished(survived) ? "The search finished." : "The search stopped at its limit, so other plays remain.",
  ]
    .filter(Boolean)
    .join(" ");
}

function playsWords(survived: Survived): string {
  const { searches } = survived;
  const depth = (reach: "buttons" | "everything") =>
    Math.min(...searches.map(({ tried }) => tried[reach].moves));
  const tried = (reach: "buttons" | "everything") =>
    counted(playsIn(survived, reach), "play") +
    (depth(reach) > 0 ? ` (all of up to ${movesWords(depth(reach))})` : "");
  const addsButtons = playsIn(survived, "buttons") > 0 && !searches.every((search) => search.isFinished);
  const buttons = addsButtons ? `, and ${tried("buttons")} with the buttons alone` : "";
  return `The opponent tried ${tried("everything")} with moves at any step${buttons}.`;
}

const movesWords = (moves: number) =>
  ["one move", "two moves", "three moves", "four moves", "five moves"][moves - 1] ?? `${moves} moves`;

const valuesIn = (setting: Setting, { inputs }: Rules) =>
  inputs.map((input) => ({ label: input.label, value: valueText(input, setting[input.name]!) }));
