import { sceneMessages } from "@lightcone/base";
import { floorOf, momentAt, momentWords, wordedIn, wordingFor } from "@lightcone/diagrams/scene";
import { captionsOf, model } from "@lightcone/diagrams/test/scenes";
import { defineProtocol, effects, scripted, simulate } from "@lightcone/simulation";
import { offersAt, positionOf } from "../src/rules.ts";
import { describe, expect, test } from "vitest";
import { describeMoves } from "../src/client.ts";
import { play } from "./play.ts";

// Neither the pseudo-language nor the author's words have small Latin letters.
const disguised = (message) =>
  typeof message === "string"
    ? message.replace(/(\{\w+\})|[a-z]+/gi, (_, placeholder) => placeholder ?? "ж")
    : Object.fromEntries(Object.entries(message).map(([key, form]) => [key, disguised(form)]));
const t = wordingFor({ lang: "ru", dir: "ltr", areas: { scene: disguised(sceneMessages.english) } });
const textsOf = (mark) => (typeof mark === "string" ? [mark] : mark.children.flatMap(textsOf));
const hasEnglish = (text) => /[a-z]/.test(text.replace(/[mµ]s\b|Guest/g, ""));

const { broadcast, reply } = effects();
const views = {
  cards: (n) => ({ role: "R", term: n, F: n > 0, V: { votes: n, needed: 1 }, C: { value: n, shouldBe: 1 } }),
  gauges: (n) => ({ L: { level: n, capacity: 1 }, K: { aheadMs: n, rate: 2 }, T: { versions: [] } }),
  logs: (n) => ({ L: { entries: [{ text: n, term: 1 }], first: 2, committed: n } }),
  intervals: (n) => ({ I: { interval: [n, 9], marks: [{ at: n, kind: "rejected" }] } }),
};
const runWith = (view) =>
  simulate(
    defineProtocol({
      name: "P",
      init: () => [0],
      onRequest: (n, { id }, { peers }) => [n + 1, reply(id, null), ...broadcast(peers, { type: "COPY" })],
      onMessage: { COPY: (n) => [n + 1] },
      onTimer: {},
      view,
    }),
    { nodes: 3, model, workload: scripted([{ client: "ANN", atMs: 5, at: "A", operation: { f: "ADD" } }]) },
  );
const game = runWith(views.cards).drawn({
  moves: { X: { crash: "BOSS" }, Y: { restart: "A" }, Z: { pause: "A", forMs: 5 } },
  goal: { text: "WIN", moves: 3, atEnd: () => false },
});

describe.each([
  ["an untouched run", runWith(views.gauges), []],
  ["a crash and a request", runWith(views.cards), ["Crash B", "Restart B", "Ask A: ADD"]],
  ["a partition", runWith(views.logs), ["Cut C off @0ms", "Reconnect C"]],
  ["a late answer", runWith(views.intervals), ["Delay an answer"]],
  ["a game", game, ["Lose COPY from A to B", "Crash C @received COPY from A to C"]],
  ["a lost game", game, ["Next", "Cut the link", "Repair the link between A and B", "Z"]],
])("%s in another language", (_, run, script) => {
  const english = play(run, ...script).position;
  const position = positionOf(wordedIn(t, english.original), english.turns, english);
  const { staging, story } = position;
  const offersIn = (one) => one.story.steps.flatMap((_step, place) => offersAt(one, place));

  test("has no English", () => {
    const moments = story.steps.map((step) => momentAt(staging, step, { since: 0, subject: step.subject }));
    const drawings = [staging.view, "space-time"].flatMap((view) => {
      const floor = floorOf(staging, { width: 760, height: 420, isUpright: false, magnification: 1 }, view);
      return moments.flatMap((moment) => [floor.back(moment), floor.front(moment).marks]);
    });
    const texts = [
      ...captionsOf(story),
      ...moments.map((moment) => momentWords(staging, moment)),
      ...drawings.flatMap(textsOf),
      ...offersIn(position).flatMap(({ label, reason }) => [label, reason ?? ""]),
      ...describeMoves(script, staging),
    ];
    expect(captionsOf(english.story).some(hasEnglish)).toBe(true);
    expect([...new Set(texts.filter(hasEnglish))]).toEqual([]);
  });

  test("has the same moves at the same steps", () => {
    const movesOf = (one) => offersIn(one).map(({ name, now, edits }) => ({ name, now, edits }));
    expect(movesOf(position)).toEqual(movesOf(english));
  });
});
