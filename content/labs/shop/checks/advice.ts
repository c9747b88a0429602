/** Advice that follows from the calls of a run, so that it fits any design. `work` is the shop's calls during one visit. */
import { type Call, isRepeatOf, waitMsIn } from "./calls.ts";
import {
  type Cart,
  catalogAt,
  type Checkout,
  type Day,
  firstTryOf,
  isCatalog,
  isDoubleClick,
  slowestCallMs,
  totalAt,
} from "./day.ts";
import { counted, dollars, duration, hostName, kilobytes, productName, quoted } from "./words.ts";

/** Why the shop could not serve a visit; null if its calls do not show that. */
export const adviceOn = (day: Day, work: readonly Call[]): string | null =>
  badRequest(work) ??
  oldHost(day, work) ??
  largeAnswers(day, work) ??
  rateLimit(work) ??
  onlyDirectory(work) ??
  silence(work) ??
  repeats(day, work);

export function adviceOnWaiting(day: Day, work: readonly Call[]): string {
  const unanswered = work.filter(({ reply }) => !reply?.arrived);
  const hasRetried = unanswered.some((call) => work.some((other) => isRepeatOf(call, other)));
  if (hasRetried)
    return `Meanwhile, ${unanswered.length} of the shop's calls got no answer. ${oldHost(day, work) ?? "Add up your timeouts and pauses, over all attempts and all services."}`;
  const pauses = work.flatMap(({ reply }) => (reply?.status === 429 ? [duration(waitMsIn(reply))] : []));
  if (pauses.length > 0)
    return `The bank asked for a pause of ${pauses.join(", and then ")}. Wait no longer than that, and only if the customer has the time.`;
  const advice = adviceOn(day, work) ?? oneByOne(work) ?? "What does the shop wait for?";
  return advice === silence(work) ? `${advice} Does it have a timeout, in milliseconds?` : advice;
}

function badRequest(work: readonly Call[]): string | null {
  const call = work.find(({ reply }) => reply?.status === 400 || reply?.status === 404);
  if (call === undefined) return null;
  return `The shop sent ${quoted(call.request)}, and ${hostName(call.to)} answered ${quoted(call.reply!.fields.error)}.`;
}

function oldHost(day: Day, work: readonly Call[]): string | null {
  const last = work.findLast(({ to }) => isCatalog(to));
  if (last === undefined || last.to === catalogAt(day, last.sent.ms)) return null;
  const fact = `The catalog has moved to ${catalogAt(day, last.sent.ms)}, but the shop still calls ${last.to}.`;
  return work.some(({ to }) => to === "directory")
    ? `${fact} Build the URL again after the directory has answered.`
    : `${fact} A dead host may refuse calls or stay silent: does the shop get to ask the directory in both cases?`;
}

function largeAnswers({ hasWideLinks }: Day, work: readonly Call[]): string | null {
  const bytes = work.reduce((sum, { reply }) => sum + (reply?.text.length ?? 0), 0);
  if (hasWideLinks || bytes < 4_000) return null;
  return `The shop has asked for ${kilobytes(bytes)}, over a link that carries 50 kB per second. Print a record: which of its fields are large?`;
}

const rateLimit = (work: readonly Call[]) =>
  work.at(-1)?.reply?.status === 429
    ? "The bank's last answer was 429, which means “not now”, and not “no”."
    : null;

const onlyDirectory = (work: readonly Call[]) =>
  work.length > 0 && work.every(({ to, reply }) => to === "directory" && !reply?.arrived)
    ? "The directory is silent, and the shop never tries the catalog. What about the last host that it knew?"
    : null;

function silence(work: readonly Call[]): string | null {
  const last = work.findLast(
    (call) => !call.reply?.arrived && !work.some((other) => isRepeatOf(call, other)),
  );
  if (last === undefined) return null;
  const attempts = 1 + work.filter((call) => isRepeatOf(call, last)).length;
  return attempts === 1
    ? `A call to ${hostName(last.to)} got no answer, and the shop didn't repeat it in time.`
    : `The shop stops calling ${hostName(last.to)} after ${counted(attempts, "attempt")}. Each lost message costs one.`;
}

/** A product that is listed several times explains as many equal calls. */
function repeats({ visits }: Day, work: readonly Call[]): string | null {
  const listed = visits.flatMap((visit) => (visit.kind === "notice" ? [] : visit.items));
  const isExplained = ({ request }: Call) =>
    work.filter((call) => call.request === request).length <=
    listed.filter(({ id }) => request.split("?")[0] === `GET /items/${id}`).length;
  const call = work.find(
    (first) =>
      first.reply?.arrived &&
      first.reply.status === 200 &&
      !isExplained(first) &&
      work.some((other) => other.sent.ms > first.sent.ms && isRepeatOf(first, other)),
  );
  if (call === undefined) return null;
  return `The shop repeats a call that ${hostName(call.to)} does answer. Does it wait ${slowestCallMs} ms, and stop after a success?`;
}

function oneByOne(work: readonly Call[]): string | null {
  let trips = 0;
  let busyUntil = 0;
  for (const { sent, reply } of work) {
    if (sent.ms < busyUntil) continue;
    trips += 1;
    busyUntil = reply?.arrived?.ms ?? Infinity;
  }
  return trips > 4
    ? `The shop makes ${trips} round trips, one after another. Which calls really need the answer to an earlier one?`
    : null;
}

export function adviceOnTotal({ kind, items, atMs, expects }: Cart | Checkout, total: unknown): string {
  if (typeof total !== "number")
    return "A total must be a number, and JSON turns NaN into null. Print each price: is one a promise, a string or undefined?";
  const other = items.find(({ record }) => record !== undefined);
  if (other && Math.abs(total - totalAt(items, atMs)) <= items.length)
    return "Floating-point numbers are inexact: print 19.99 * 100.";
  if (items.length === 1 && other)
    return `The catalog sent ${quoted(other.record)}. Only the version says which unit a price has.`;
  if (other) return "Each record has its own version, and only the version says which unit a price has.";
  if (total !== totalAt(items, 0))
    return "Does the shop wait for every price, and count each item as often as it is listed, in cents?";
  if (kind === "checkout") return "A checkout needs the current price.";
  return expects === "last known total"
    ? "The shop can't know the new price, but it knows that its own is old. Why isn't the cart marked as stale?"
    : "The price changed more than ten seconds ago. When does the shop stop trusting a price that it remembers?";
}

/** Why an order fails when its customer sends it again; null if the first try does not explain that. */
export function adviceOnSecondTry(
  day: Day,
  visit: Cart | Checkout,
  status: number,
  work: readonly Call[],
): string | null {
  const first = firstTryOf(day, visit);
  if (first === undefined || visit.expects !== "receipt") return null;
  if (isDoubleClick(first, visit))
    return "Both requests need the receipt, even if one is still in progress. The bank's key makes it safe to handle both.";
  if (status === 409 && first.total !== totalAt(visit.items, visit.atMs))
    return "The price changed after the sale. How can the shop recognize a paid order before it compares the totals?";
  const skipped = day.outage?.hosts.find((host) => work.every(({ to }) => to !== host));
  if (first.expects === "error" && skipped)
    return `The shop doesn't call ${hostName(skipped)} again, although it is reachable now. Does the shop still remember the earlier failure?`;
  return null;
}

/** Why a visit should have been refused. The obstacle continues a sentence after "although". */
export function whyNotForSale(
  { outage }: Day,
  { kind, items, atMs, expects }: Cart | Checkout,
): { obstacle: string; advice: string } {
  if (expects === "declined")
    return { obstacle: "the bank declines this card", advice: "Look at the status of the bank's answer." };
  if (expects === "wrong total")
    return {
      obstacle: `the goods cost ${dollars(totalAt(items, atMs))} now`,
      advice: "Before it sells, a checkout must compare the total with the catalog's current prices.",
    };
  const soldOut = items.find(({ isSoldOut }) => isSoldOut);
  if (soldOut)
    return {
      obstacle: `the ${productName(soldOut.id)} is sold out`,
      advice: "The charge depends on the stock's answer, so it has to wait for it.",
    };
  const unknown = items.find(({ record }) => record && record.version > 2);
  if (unknown)
    return {
      obstacle: `the shop can't know what a price of version ${unknown.record!.version} means`,
      advice: "Only the version says which unit a price has. Refuse every version that you don't know.",
    };
  const giveUp = "Answer with an error in time, and then stop trying to charge the card.";
  if (outage === undefined)
    return { obstacle: "the bank's pauses last longer than a customer waits", advice: giveUp };
  if (outage.hosts.includes("bank"))
    return { obstacle: "the bank can't be reached while the customer waits", advice: giveUp };
  if (kind === "cart")
    return {
      obstacle: "the shop has never seen one of the prices",
      advice: "Answer with an error. Even a warning doesn't make a guess honest.",
    };
  return outage.hosts.includes("stock")
    ? {
        obstacle: "the stock can't be reached while the customer waits",
        advice: "Without a reservation, refuse the order for now. What if the last one has just been sold?",
      }
    : {
        obstacle: "the catalog can't confirm the price while the customer waits",
        advice: "An old price is good enough for browsing, but is it for taking money?",
      };
}
