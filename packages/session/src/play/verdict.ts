/** What the page concludes from a search, and how it says that. All functions are pure. */
import { inOneLanguage } from "@lightcone/base";
import { duration } from "@lightcone/diagrams/executions";
import { movesIn } from "@lightcone/contract/moves";
import {
  countPlays,
  describeLimit,
  describeMoves,
  explainInconclusive,
  formatMoveCount,
  type FoundPlay,
  type GameSearchResult,
  isFinished,
  type RunLimit,
  type Survived,
} from "@lightcone/games/client";
import type { Setting } from "@lightcone/cells/input-values";
import { valueText } from "../inputs.ts";
import type { Purpose } from "./games.ts";
import type { Game } from "./game.ts";

export type Verdict = {
  readonly headline: string;
  readonly tone?: "good" | "bad";
  readonly text?: string | undefined;
  /** Whether the text comes from the sandbox, which writes English. */
  readonly isReport?: true;
  /** Whether the code of the search did not arrive. A translated notice then replaces the text. */
  readonly isNotLoaded?: true;
  /** Says that the play has another seed than the scene. */
  readonly seedNote?: string;
  /** What the search has tried. */
  readonly details?: string;
};

type Rules = Pick<Game, "exercise" | "goal" | "inputs" | "stagings" | "t">;

export function verdictOn(finding: GameSearchResult, purpose: Purpose, rules: Rules): Verdict {
  const write = () => writeVerdict(finding, purpose, rules);
  const verdict = write();
  const seed = "choiceSeed" in finding ? finding.choiceSeed : undefined;
  return {
    ...verdict,
    ...(seed !== undefined && { seedNote: rules.t("otherSeed", { seed }) }),
    headline: inOneLanguage(() => write().headline),
    ...(verdict.text !== undefined && { text: inOneLanguage(() => write().text!) }),
    ...(verdict.details !== undefined && { details: inOneLanguage(() => write().details!) }),
  };
}

function writeVerdict(finding: GameSearchResult, purpose: Purpose, rules: Rules): Verdict {
  const { t } = rules;
  if (finding.kind === "survived")
    return {
      ...(purpose === "attack" ? survivalOf(finding, rules) : { headline: t("noWin") }),
      details: triedWords(finding, rules),
    };
  const values = valuesIn(finding.setting, rules);
  const hasValues = values.length > 0;
  if (finding.kind === "failed")
    return {
      headline: t(hasValues ? "searchFailedWith" : "searchFailed", { values }),
      tone: "bad",
      text: finding.message,
      isReport: true,
      ...(finding.code === "not-loaded" && { isNotLoaded: true }),
    };
  if (finding.kind === "idle") return { headline: t("codeIsIdle"), tone: "bad", text: finding.duty };
  const moves = movesIn(finding.turns).length;
  const how =
    moves > 0
      ? t(hasValues ? "inMovesWith" : "inMoves", { moves: formatMoveCount(moves, t), values })
      : t(hasValues ? "withValues" : "withoutMove", { values });
  if (finding.kind === "threw")
    return { headline: t("codeThrew", { how }), tone: "bad", text: finding.thrown, isReport: true };
  if (finding.kind === "unjudged")
    return { headline: t("cannotJudge"), tone: "bad", text: whyUnjudged(finding.limit, t) };
  if (purpose === "attack") return { headline: t("codeLost", { how }), tone: "bad" };
  if (purpose === "solution") return { headline: t("solutionWins", { how }) };
  return { headline: t("hintHeading"), text: hintFrom(finding, rules) };
}

function whyUnjudged(limit: RunLimit | undefined, t: Rules["t"]): string {
  if (limit === undefined) return t("whyUnjudged");
  return inOneLanguage(() => {
    const { says, advice } = describeLimit(limit, t);
    return `${says} ${advice}`;
  });
}

function hintFrom(play: FoundPlay, rules: Rules): string {
  const { t } = rules;
  const input = rules.inputs.find(({ name, value }) => play.setting[name] !== value);
  if (input !== undefined) return t("tryValue", { label: input.label });
  const [first] = describeMoves(play.script, rules.stagings[play.run]!);
  if (first !== undefined) return t("firstMove", { move: first });
  return t(rules.inputs.length > 0 ? "needsNoChange" : "needsNoMove");
}

function survivalOf(survived: Survived, { goal, t }: Rules): Verdict {
  return { headline: t("noAttack"), text: explainInconclusive(survived, goal, t) };
}

function triedWords(survived: Survived, { exercise, inputs, t }: Rules): string {
  const { searches, settings, hasAllSettings, otherSeeds } = survived;
  const names = inputs.map(({ label }) => t("quoted", { text: label }));
  const plays = countPlays(survived, "everything");
  const horizonMs = Math.min(...searches.map((search) => search.horizonMs));
  return [
    inputs.length > 0 &&
      t(hasAllSettings ? "allSettings" : "someSettings", { count: { grouped: settings }, inputs: names }),
    plays > 0 && playsWords(survived, t),
    searches.some(({ hasTriedSolution }) => hasTriedSolution) && t("solutionFails"),
    plays > 0 && t("horizon", { time: duration(horizonMs * 1_000) }),
    isFinished(survived) ? t("searchFinished") : t("searchAtLimit"),
    // The reader of an exercise cannot choose a seed, and may not know the word.
    otherSeeds !== undefined && exercise === undefined && t("triedSeeds", { count: otherSeeds }),
  ]
    .filter(Boolean)
    .join(" ");
}

function playsWords(survived: Survived, t: Game["t"]): string {
  const amount = (key: "plays" | "events", grouped: number) => t(key, { count: { grouped } });
  const { searches } = survived;
  const events = searches.find((search) => search.events)?.events;
  if (events !== undefined)
    return t("triedAttacks", {
      plays: amount("plays", countPlays(survived, "everything")),
      spent: amount("events", events.spent),
      limit: amount("events", events.limit),
    });
  const depth = (reach: "buttons" | "everything") =>
    Math.min(...searches.map(({ tried }) => tried[reach].moves));
  const tried = (reach: "buttons" | "everything") => {
    const plays = amount("plays", countPlays(survived, reach));
    return depth(reach) > 0 ? t("allPlaysUpTo", { plays, moves: formatMoveCount(depth(reach), t) }) : plays;
  };
  const addsButtons = countPlays(survived, "buttons") > 0 && !searches.every((search) => search.isFinished);
  return t(addsButtons ? "triedButtons" : "triedMoves", {
    plays: tried("everything"),
    others: tried("buttons"),
  });
}

const valuesIn = (setting: Setting, { inputs, t }: Rules) =>
  inputs.map((input) => {
    const { kind, name, label } = input;
    if (kind === "toggle") return t(setting[name] ? "toggleOn" : "toggleOff", { label });
    return t("inputAt", { label, value: valueText(input, setting[name]!) });
  });
