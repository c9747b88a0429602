/** Collects the distinct endings and captions of a game, so that an author can read them against the run. */
import { momentAt, momentWords, type Step } from "@lightcone/diagrams/scene";
import { getSearchDepth } from "@lightcone/opponent/plays/round-rules";
import type { Meter, Run } from "@lightcone/simulation";
import { goalOf, type Outcome, outcomeOf, type Position } from "./rules/position.ts";
import { createGame } from "./game.ts";
import { enumeratePlays, measurePlay, type RefusedPlay } from "./plays.ts";
import { followScript, type Play } from "./script.ts";

/** A caption, with its shortest play and the picture at that step in words. */
export type CaptionExample = {
  readonly caption: string;
  readonly script: readonly string[];
  readonly state: string;
};

export type Survey = {
  /** One for each pair of a last caption and a final state. */
  readonly endings: readonly (CaptionExample & { readonly outcome: Outcome })[];
  /** One for each other caption that the author wrote. */
  readonly captions: readonly CaptionExample[];
  /** One for each reason. */
  readonly refused: readonly RefusedPlay[];
  readonly plays: number;
  readonly isFinished: boolean;
};

export type SurveyOptions = {
  readonly meter?: Meter | undefined;
  /** The limit of the work for each set of moves, in events. */
  readonly effort?: number | undefined;
  readonly onPlay?: (play: Play) => void;
};

export const SURVEY_EFFORT = 30_000;

export function surveyGame(run: Run, { meter, effort = SURVEY_EFFORT, onPlay }: SurveyOptions = {}): Survey {
  const game = createGame(run, { spend: () => meter?.spend(0) });
  const endings = new Map<string, Survey["endings"][number]>();
  const captions = new Map<string, CaptionExample>();
  const refused = new Map<string, RefusedPlay>();
  let plays = 0;
  const note = (play: Play) => {
    plays++;
    onPlay?.(play);
    const { position } = play;
    const { steps } = position.story;
    const last = steps.at(-1)!;
    const ending = {
      caption: formatCaption(last),
      state: describeState(position, last),
      outcome: outcomeOf(position),
    };
    const key = `${ending.caption} ${ending.state}`;
    if (position.turns.length < (endings.get(key)?.script.length ?? Infinity))
      endings.set(key, { ...ending, script: play.script });
    for (const step of steps.slice(0, -1).filter(({ isWritten }) => isWritten)) {
      const caption = formatCaption(step);
      if (!captions.has(caption))
        captions.set(caption, { caption, script: play.script, state: describeState(position, step) });
    }
  };
  note({ position: game.start, script: [] });
  const solved = followScript(game, goalOf(game.start)?.solution ?? []);
  if (solved.script.length > 0) note(solved);
  let isFinished = true;
  for (const moveSet of ["buttons", "everything"] as const) {
    let spent = 0;
    for (const play of enumeratePlays(game, moveSet, getSearchDepth(goalOf(game.start)))) {
      if ("position" in play) note(play);
      else if (!refused.has(play.refusal)) refused.set(play.refusal, play);
      spent += measurePlay(play);
      if (spent <= effort) continue;
      isFinished = false;
      break;
    }
  }
  return {
    endings: [...endings.values()],
    captions: [...captions.values()],
    refused: [...refused.values()],
    plays,
    isFinished,
  };
}

const formatCaption = ({ words, stress }: Step) => `${words()} ${stress?.text ?? ""}`.trim();

const describeState = ({ staging }: Position, step: Step) =>
  momentWords(staging, momentAt(staging, step, { since: null, subject: step.subject }));
