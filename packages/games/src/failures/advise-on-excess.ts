import { decodedPaths, type Phrase, phrase } from "@lightcone/base";
import { brief } from "@lightcone/diagrams/scene";
import type { Excess } from "@lightcone/opponent/activity";
import { describeTime } from "@lightcone/opponent/scenarios/describe-limits";

/** Tells the reader what to slow down, if her code has used up the events of the search. */
export const adviseOnExcess = (excess: Excess): Phrase =>
  "timerMs" in excess
    ? phrase("tooManyTimers", { time: describeTime(excess.timerMs) })
    : phrase("tooManyCalls", { request: brief(decodedPaths(excess.request), 80) });
