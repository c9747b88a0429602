/** A reader who plays without a page. */
import { momentAt } from "@lightcone/diagrams/scene";
import { captionsOf } from "@lightcone/diagrams/test/scenes";
import { createGame, followScript } from "../src/index.ts";

/** Presses buttons and items of menus by their texts. */
export function play(run, ...script) {
  const { position, problem } = followScript(createGame(run), script);
  if (problem !== null) throw new Error(problem);
  const { staging, story } = position;
  const end = story.steps.at(-1);
  const moment = momentAt(staging, end, { since: null, subject: null });
  return { position, staging, story, end, moment, captions: captionsOf(story) };
}
