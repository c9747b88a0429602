/** A fast model of adaptive throttling under overload ("Site Reliability Engineering", 2016, ch. 21). */
import { draw, Mistake, stream } from "@lightcone/simulation";
import { checkedOptions, positive, requireRanges, whole, zeroOrMore } from "@lightcone/simulation/parts";
import { type Counted, refusal } from "../../src/profile-call/throttling.ts";

/** For how many seconds a client remembers its requests. */
const remembered = 120;
const mostRequests = 1_000_000_000;

/**
 * The number of requests that reach an overloaded backend for each one that it accepts. The backend can accept
 * `capacity` requests per second, and clients want to send `load` times as many. Clients remember the last two minutes.
 */
export function sentForEachAccepted(
  load: number,
  k: number,
  options: { readonly capacity: number; readonly seconds: number; readonly seed: number },
): number {
  const { capacity, seconds, seed } = checkedOptions("sentForEachAccepted", options, [
    "capacity",
    "seconds",
    "seed",
  ]);
  requireRanges("sentForEachAccepted", {
    load: [load, positive],
    k: [k, zeroOrMore],
    capacity: [capacity, positive],
    seconds: [seconds, whole(remembered + 1)],
  });
  if (load * capacity * seconds > mostRequests)
    throw new Mistake(
      "sentForEachAccepted would play over 1,000,000,000 requests: give less load, capacity or time.",
    );
  const chance = stream(seed, "throttle");
  const lately: Counted[] = [];
  let drawn = 0;
  let requests = 0;
  let accepts = 0;
  let sent = 0;
  let accepted = 0;
  for (let second = 0; second < seconds; second++) {
    let wanted = 0;
    let taken = 0;
    let reached = 0;
    for (; wanted < load * capacity; wanted++) {
      const chanceToRefuse = refusal({ requests: requests + wanted, accepts: accepts + taken }, k);
      if (draw(chance, drawn++) < chanceToRefuse) continue;
      reached++;
      if (taken < capacity) taken++;
    }
    lately.push({ requests: wanted, accepts: taken });
    const old = lately.length > remembered ? lately.shift()! : { requests: 0, accepts: 0 };
    requests += wanted - old.requests;
    accepts += taken - old.accepts;
    if (second >= remembered) {
      sent += reached;
      accepted += taken;
    }
  }
  if (accepted === 0)
    throw new Mistake(
      `With a k of ${k} clients refuse all their requests themselves: give sentForEachAccepted a larger k.`,
    );
  return sent / accepted;
}
