/**
 * Adaptive throttling: a client whose requests are often refused sends fewer of them, without being told to (Beyer,
 * Jones, Petoff & Murphy, editors, "Site Reliability Engineering", O'Reilly, 2016, ch. 21). With K = 2, a backend
 * refuses about as many requests as it accepts, however many the clients want to send.
 */
import { draw, Mistake, stream } from "@lightcone/simulation";
import { checkedOptions, positive, requireRanges, whole, zeroOrMore } from "@lightcone/simulation/parts";

/** A client's recent requests, and how many were accepted. */
export type Counted = { readonly requests: number; readonly accepts: number };

/** The probability that the client itself refuses its next request. */
export function refusalProbability(counted: Counted, k: number): number {
  const { requests, accepts } = counted;
  requireRanges("refusalProbability", {
    requests: [requests, zeroOrMore],
    accepts: [accepts, zeroOrMore],
    k: [k, zeroOrMore],
  });
  return refusal(counted, k);
}

const refusal = ({ requests, accepts }: Counted, k: number): number =>
  Math.max(0, (requests - k * accepts) / (requests + 1));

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
