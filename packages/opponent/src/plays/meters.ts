/** A search has its own limit, so it spends nothing of the cell's budget, and only tells the host how far it has come. */
import type { Survival } from "@lightcone/contract";
import type { Meter } from "@lightcone/simulation";
import type { Observer } from "./play.ts";

export const waiveBudget = (meter: Meter): Meter => ({ spend: () => meter.spend(0) });

export const reportProgress = (meter: Observer | undefined, plays: () => number): Observer => ({
  spend: () => meter?.spend(0, undefined, plays()),
  onRun: meter?.onRun,
});

/** Lets a search that is part of a larger one continue its count of plays. */
export const continueCount = (meter: Observer, earlier: number): Observer => ({
  spend: (_events, _status, plays = 0) => meter.spend(0, undefined, earlier + plays),
  onRun: meter.onRun,
});

export const countSearchedPlays = ({ tried }: Survival): number =>
  tried.buttons.plays + tried.everything.plays;
