/** Connects the controls of a scene with the rules. Presses wait for each other, so their speed changes nothing. */
import {
  buttonsAt,
  firstOpenStep,
  menuAt,
  type Offer,
  menuButtonsAt,
  type Thing,
  waitingIn,
} from "@lightcone/diagrams/game";
import { type Instant, panelAt, type SharedStory } from "@lightcone/diagrams/scene";
import { useEffect, useEffectEvent, useMemo, useRef, useState } from "react";
import type { Control } from "./bar.tsx";
import type { Changes } from "./use-changes.ts";
import { useIsUpdating } from "./use-is-updating.ts";
import type { Playhead } from "./use-playhead.ts";
import { useQueue } from "./use-queue.ts";

/** A control, or the item of a menu. */
export type Press =
  | Exclude<Control, "inspect">
  | { readonly panel: number; readonly thing: Thing; readonly name: string };

const isMove = (press: Press) => typeof press === "object" || press === "go on" || press.startsWith("move");

const rewound = "The scene went back for your move. To move later, first choose a step with Pause or Next.";
const switched = "You can change one run at a time, so your moves in the other run were undone.";

export function useMoves(story: SharedStory, playhead: Playhead, changes: Changes, isGame: boolean) {
  const { positions, changed, forking } = changes;
  const touched = changed?.panel ?? 0;
  const last = story.steps.length - 1;
  const [notice, setNotice] = useState<string | null>(null);

  const instantOf = (panel: number, step: number): Instant => {
    const { staging, story: own } = positions[panel]!;
    if (step === last) return own.steps.at(-1)!;
    return panelAt(story, { step, micros: story.steps[step]!.micros }, staging, panel).now;
  };
  const cursorOf = (panel: number) =>
    instantOf(panel, playhead.chosen ?? (changed?.panel === panel ? last : 0));
  /** A message is struck where the reader sees it. Its fate does not depend on that step. */
  const instantFor = (panel: number, { kind }: Thing): Instant => {
    const position = positions[panel]!;
    if (!isGame) return panelAt(story, playhead.place, position.staging, panel).now;
    if (kind !== "message") return cursorOf(panel);
    const seen = instantOf(panel, playhead.place.step);
    const first = position.story.steps[firstOpenStep(position)]!;
    return playhead.isAftermath && seen.micros < first.micros ? first : seen;
  };
  const isAlone = positions.length === 1;
  const menuOf = (panel: number, thing: Thing) => {
    const now = instantFor(panel, thing);
    const items = menuAt(positions[panel]!, now, thing);
    return isAlone ? items : [...items, ...menuButtonsAt(positions[panel]!, now, thing)];
  };

  const position = positions[touched]!;
  const { micros, event } = cursorOf(touched);
  const buttons = useMemo(
    () => (isAlone ? buttonsAt(position, { micros, event }) : []),
    [isAlone, position, micros, event],
  );
  const waiting = useMemo(() => waitingIn(position), [position]);

  const take = (panel: number, offer: Offer | null | undefined) => {
    if (!offer || !changes.canChange) return setNotice("That move is no longer possible.");
    if (offer.reason !== null) return setNotice(`${offer.label}: ${offer.reason}`);
    if (changed !== null && changed.panel !== panel && !changed.isShown) setNotice(switched);
    else if (offer.edits.length > 0 && offer.now.micros < instantOf(panel, playhead.place.step).micros)
      setNotice(rewound);
    return changes.move(panel, offer);
  };
  const latest = useRef<Press>(null);
  const carryOut = (press: Press) => {
    latest.current = press;
    forking.dismiss();
    setNotice(null);
    if (typeof press === "object") {
      const item = menuOf(press.panel, press.thing).find(({ name }) => name === press.name);
      take(press.panel, item);
    } else if (press === "reset") {
      changes.reset();
      playhead.goTo(0);
    } else if (press === "undo") changes.undo();
    else if (press === "go on") take(touched, waiting);
    else if (press.startsWith("move")) take(0, buttons[Number(press.slice(5))]);
    else if (isGame && playhead.isAftermath && press === "next") playhead.goTo(last);
    else if (isGame && playhead.isAftermath && press === "back") playhead.goTo(last - 1);
    else playhead[press as "back" | "next" | "play" | "pause" | "replay"]();
  };
  const isUpdating = useIsUpdating();
  const queue = useQueue<Press>(
    (press) => changes.isBusy || changes.isStale || (isUpdating && isMove(press)),
    carryOut,
  );
  // A short update is never shown as running, so its result can overtake a move. That move is made in the new run.
  const repeatLatest = useEffectEvent(() => queue.putBack(latest.current!));
  useEffect(() => {
    if (changes.dropsMove) repeatLatest();
  }, [changes.dropsMove]);
  return {
    buttons,
    menuOf,
    notice,
    canWait: waiting !== null,
    isBusy: changes.isBusy || !queue.isEmpty,
    press(press: Press) {
      if (press !== "reset") return queue.add(press);
      queue.clear();
      return carryOut(press);
    },
  };
}
