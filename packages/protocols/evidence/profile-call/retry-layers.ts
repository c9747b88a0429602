/**
 * Retries multiply: if each of several layers retries on its own, one request causes (tries) ^ (layers) calls at the
 * bottom (Brooker, "Timeouts, retries and backoff with jitter", Amazon Builders' Library, 2019).
 */
import { Mistake, pow } from "@lightcone/simulation";
import { requireRanges, whole } from "@lightcone/simulation/parts";

const limit = 100_000_000;

/** The number of calls at the bottom for one request if all calls fail, counted one by one. */
export function callsAtTheBottom(layers: number, tries: number): number {
  requireRanges("callsAtTheBottom", { layers: [layers, whole(0, 1_000)], tries: [tries, whole(1, limit)] });
  if (pow(tries, layers) > limit)
    throw new Mistake(
      `callsAtTheBottom counts call by call, and ${tries} tries in each of ${layers} layers are too many: give fewer.`,
    );
  return count(layers, tries);
}

function count(layers: number, tries: number): number {
  if (layers === 0) return 1;
  let calls = 0;
  for (let attempt = 0; attempt < tries; attempt++) calls += count(layers - 1, tries);
  return calls;
}
