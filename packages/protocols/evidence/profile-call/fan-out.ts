/** A simulation of fan-out, which claims compare with the formulas. */
import { draw, log, stream } from "@lightcone/simulation";
import { requireRanges, whole } from "@lightcone/simulation/parts";
import { type Leaf, type Hedge, requireLeaf } from "../../src/profile-call/fan-out.ts";

/** Simulates answers leaf by leaf. Returns the latency of each answer, and the share of additional requests. */
export function drawFanOuts(leaf: Leaf, hedge: Hedge, leaves: number, trials: number, seed: number) {
  requireLeaf("drawFanOuts", leaf, hedge);
  requireRanges("drawFanOuts", { leaves: [leaves, whole(1)], trials: [trials, whole(1, 100_000_000)] });
  const first = stream(seed, "leaf");
  const second = stream(seed, "hedge");
  const leafMs = (chance: typeof first, place: number) => {
    const mean = draw(chance, 2 * place) < leaf.stragglers ? leaf.straggleMs : leaf.fastMs;
    return -mean * log(1 - draw(chance, 2 * place + 1));
  };
  const slowest = new Float64Array(trials);
  let hedges = 0;
  for (let place = 0; place < trials * leaves; place++) {
    let ms = leafMs(first, place);
    if (hedge !== null && ms > hedge.afterMs) {
      hedges++;
      ms = Math.min(ms, hedge.afterMs + leafMs(second, place));
    }
    const trial = Math.floor(place / leaves);
    if (ms > slowest[trial]!) slowest[trial] = ms;
  }
  return { slowest, extra: hedges / (trials * leaves) };
}
