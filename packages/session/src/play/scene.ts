/** What follows from a play: its runs, their positions in the game, and the story. All functions are pure. */
import { inOneLanguage, once } from "@lightcone/base";
import type { Counterexample } from "@lightcone/contract";
import { executionIn } from "@lightcone/contract/execution-in";
import { indexIn } from "@lightcone/diagrams/executions";
import { type Position, positionOf, resumed, startOf } from "@lightcone/games/rules";
import {
  eventWords,
  focusedOn,
  type Panel,
  panelAt,
  type SharedStory,
  sharedStory,
  type Staging,
  stagingOf,
  type Step,
  storyOf,
  withSameCast,
  wordedIn,
  wordingFor,
} from "@lightcone/diagrams/scene";
import type { Cursor } from "./cursor.ts";
import type { Changes, FailedAttack, Part, Picture, Play, ShownPlay } from "./play.ts";
import { gameWording } from "./wording.ts";

export type Scene = {
  /** Both lists have one entry for each run. */
  readonly panels: readonly Panel[];
  readonly positions: readonly Position[];
  readonly story: SharedStory;
  /** The index of the event at which a check fails; null after a change. */
  readonly failing: number | null;
  /** Whether the scene has a goal or moves, and explains no failure. */
  readonly isGame: boolean;
  /** Whether the scene is meant to play, rather than to be stepped through. */
  readonly runsOn: boolean;
  /** The step that the scene shows before anybody has touched it. */
  readonly initialStep: number;
};

const MAX_RUNS = 4;

function readScene(
  { data, caption, failingEvent, isChosen, culprit, headline = "", historyVerdict, translation }: Picture,
  part?: Part,
): Scene | null {
  const runs = Array.isArray(data) ? data.slice(0, MAX_RUNS) : [{ name: "", execution: data }];
  const event = failingEvent === undefined || part === undefined ? failingEvent : part.failure?.event;
  const wholes: Staging[] = [];
  for (const [panel, run] of runs.entries()) {
    const execution = executionIn(part?.panel === panel ? part.execution : Object(run?.execution));
    if (execution === null || execution.events.length === 0) return null;
    wholes.push(wordedIn(wordingFor(translation), stagingOf(execution)));
  }
  if (wholes.length === 0) return null;
  const failing = event === undefined ? null : indexIn(wholes[0]!.execution, event);
  const panels = withSameCast(wholes).map((whole, panel): Panel => {
    const verdict = part?.of ? undefined : historyVerdict;
    const staging =
      failing === null
        ? whole
        : focusedOn({ event: failing, isChosen, culprit, headline, historyVerdict: verdict }, whole);
    const story = storyOf(staging, { title: runs.length === 1 ? caption : null, focus: staging.focus });
    return { name: String(runs[panel].name), staging, story };
  });
  const appearances = panels.map(({ staging }) => staging.execution.appearance ?? {});
  const story = sharedStory(panels, caption ?? null);
  const isGame = failingEvent === undefined && appearances.some(({ goal, moves }) => goal ?? moves);
  const runsOn = appearances.some(({ plays }) => plays);
  return {
    panels,
    positions: panels.map(({ staging }) => startOf(staging)),
    story,
    failing,
    isGame,
    runsOn,
    initialStep: isGame || runsOn ? story.opening : story.decisive,
  };
}

/** Null if one of the picture's runs is not an execution, or has no event. It is cached, because a view asks in every frame. */
export const sceneOfPicture = once((picture: Picture) => readScene(picture));

const sceneOfPart = once((picture: Picture) => once((part: Part) => readScene(picture, part)));

/** The scene without any moves. */
export const originalScene = ({ picture, part }: Play): Scene =>
  (part === null ? sceneOfPicture(picture) : sceneOfPart(picture)(part))!;

function changedScene(scene: Scene, changes: Changes, caption: string | null): Scene {
  const { panel, fork } = changes;
  const { name, staging: original } = scene.panels[panel]!;
  const isOutsideRules =
    changes.turns.some(({ isUnchecked }) => isUnchecked) && resumed(original, changes, fork).isOutsideRules;
  // A fault from the debugger can remove the event of an earlier turn.
  const lastEvent = fork.execution.events.length - 1;
  const turns = changes.turns.map((turn) =>
    turn.now.event > lastEvent ? { ...turn, now: { ...turn.now, event: lastEvent } } : turn,
  );
  const position = positionOf(original, turns, { ...fork, isOutsideRules });
  const panels = scene.panels.with(panel, { name, staging: position.staging, story: position.story });
  const positions = scene.positions.with(panel, position);
  return { ...scene, panels, positions, story: sharedStory(panels, caption), failing: null };
}

const sceneOfChanges = once(({ caption }: Picture) =>
  once((original: Scene) => once((changes: Changes) => changedScene(original, changes, caption ?? null))),
);

/** For each run of a scene, the same scene with only the story of that run. */
const scenesOfRuns = once((scene: Scene) =>
  scene.panels.map(({ story }, panel): Scene => {
    const steps = story.steps.map((step) => ({ ...step, panel }));
    return { ...scene, story: { ...story, steps } };
  }),
);

export function sceneOf(play: Play): Scene {
  const { picture, changes, attackedRun } = play;
  const original = originalScene(play);
  const scene = changes === null ? original : sceneOfChanges(picture)(original)(changes);
  return attackedRun === null ? scene : scenesOfRuns(scene)[attackedRun]!;
}

/** The instant that one run shows at the cursor, and what it emphasizes. */
export function panelAtCursor(
  { story, panels }: Scene,
  cursor: Cursor,
  panel: number,
): ReturnType<typeof panelAt> {
  const { now, emphasis } = panelAt(story, cursor, panels[panel]!.staging, panel);
  if (cursor.selected?.panel !== panel) return { now, emphasis };
  const { event } = cursor.selected;
  return { now: { micros: cursor.micros, event }, emphasis: { ...emphasis, subject: event } };
}

/** The caption of a selected event that is not a step of the story. A verdict stays in view for the rest of the run. */
export function captionOfSelection(play: Play): string | null {
  const { selected, step } = play.cursor;
  if (selected === null) return null;
  const { steps } = toldStory(play);
  const { panel, event, subject, stress } = steps[step]!;
  if (stress && step === steps.length - 1) return null;
  const isStep = panel === selected.panel && [event, subject].includes(selected.event);
  return isStep ? null : eventWords(sceneOf(play).panels[selected.panel]!.staging, [selected.event]);
}

/** The seed that the opponent has given the code on the screen; undefined for the scene's own. */
export const choiceSeedOf = ({ part }: Pick<Play, "part">): number | undefined => part?.of?.choiceSeed;

type OtherRun = Pick<Counterexample, "case" | "choiceSeed"> | null | undefined;

/** Whether the opponent plays in a case of the scene, or with another seed. */
export const isOtherRun = (run: OtherRun): boolean => (run?.case ?? run?.choiceSeed) !== undefined;

export const isSameRun = (a: OtherRun, b: OtherRun): boolean =>
  a?.case === b?.case && a?.choiceSeed === b?.choiceSeed;

/** The play that the last search has found, if it is the one on the screen. */
export function stagedPlay({ result, changes, part }: Play): ShownPlay | undefined {
  if (!result?.isStaged || changes?.playedBy === "reader") return undefined;
  if (!isSameRun(result.found, part?.of)) return undefined;
  return (changes?.turns.length ?? 0) === result.found!.turns.length ? result.found : undefined;
}

/** Whether the reader only watches. */
export function isPlayedByOpponent(play: Play): boolean {
  if (isOtherRun(play.part?.of) || play.attackedRun !== null) return true;
  if (play.changes !== null) return play.changes.playedBy === "opponent";
  return stagedPlay(play) !== undefined || (play.cell.isClaimed && sceneOf(play).story.isWon);
}

/** The story with the ending that fits its player. Only the reader can win it. */
export function toldStory(play: Play): SharedStory {
  const story = play.cell.isSecondRound ? withoutFirstTask(sceneOf(play)) : sceneOf(play).story;
  if (!isPlayedByOpponent(play)) return story;
  const stress = endingOf(play, story);
  const steps = stress ? story.steps.with(-1, { ...story.steps.at(-1)!, stress }) : story.steps;
  return { ...story, steps, isWon: false };
}

/** The first step of a game stresses its task, and the last one may repeat it. A second round has its own, as a heading. */
const withoutFirstTask = once(({ story, panels }: Scene): SharedStory => {
  const { t } = panels[0]!.staging;
  const task = story.steps[0]!.stress?.text;
  const steps = story.steps.map((step) => {
    const { stress, ...plain } = step;
    const isTask = stress !== undefined && stress.text === task;
    return isTask ? { ...plain, words: () => step.words() || t("haveStarted") } : step;
  });
  return { ...story, steps };
});

function endingOf(play: Play, { isWon }: SharedStory): Step["stress"] {
  const t = gameWording(play);
  const found = stagedPlay(play);
  if (found?.kind === "repelled") return endingOfReplay(found, t);
  if (found?.kind === "idle")
    return { text: t("missesDuty", { duty: found.duty.slice(0, 300) }), tone: "bad" };
  if (found?.kind === "unjudged") return { text: t("noVerdict"), tone: "plain" };
  if (found?.kind === "won" && play.result!.purpose === "attack")
    return { text: t("opponentWins"), tone: "bad" };
  if (isWon && found === undefined && play.cell.runsAnswer)
    return { text: t("codeLost", { how: t("withoutMove") }), tone: "bad" };
  return isWon ? { text: t("reachesGoal"), tone: "good" } : undefined;
}

/** A run that lacks a move of an attack does not show that the attack fails. */
function endingOfReplay({ owner, skipped }: FailedAttack, t: ReturnType<typeof gameWording>): Step["stress"] {
  const count = skipped.length;
  if (count === 0) return { text: t(owner === "reader" ? "yourAttackFails" : "attackFails"), tone: "good" };
  const text = inOneLanguage(() => {
    const attack = t(owner === "reader" ? "yourAttack" : "authorsAttack");
    return t("replaysWithout", { attack, moves: t("skippedMoves", { count }), count });
  });
  return { text, tone: "plain" };
}

/** Whether the cursor has arrived at a win of the reader. */
export function isAtWin(play: Play): boolean {
  const { story } = sceneOf(play);
  return story.isWon && play.cursor.step === story.steps.length - 1 && !isPlayedByOpponent(play);
}
