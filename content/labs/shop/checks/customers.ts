/** The complaints of customers: about waiting, about totals and about receipts. */
import type { Execution } from "lightcone/simulation";
import { adviceOn, adviceOnSecondTry, adviceOnTotal, adviceOnWaiting, whyNotForSale } from "./advice.ts";
import { type Call, chargesIn, type Complaint, type Reply } from "./calls.ts";
import {
  type Cart,
  type Checkout,
  type Day,
  firstTryOf,
  isDoubleClick,
  patienceMs,
  priceAt,
  slowestCallMs,
  totalAt,
} from "./day.ts";
import { dollars, duration, hostName, quoted } from "./words.ts";

type Grievance = Omit<Complaint, "event">;

/** A shop may count the ten seconds from the arrival of a price. */
const longestLagMs = 10_000 + slowestCallMs;

export function* unhappyCustomers(
  day: Day,
  calls: readonly Call[],
  execution: Execution,
): Generator<Complaint> {
  for (const visit of day.visits) {
    if (visit.kind === "notice") continue;
    const place = day.visits.filter(({ who }) => who === visit.who).indexOf(visit);
    const call = calls.filter(({ from }) => from === visit.who)[place];
    if (call === undefined) continue; // a fault from the debugger has stopped the customer
    const endMs = Math.min(call.reply?.arrived?.ms ?? Infinity, call.sent.ms + patienceMs);
    const grievance = grievanceOf(
      day,
      visit,
      call,
      calls.filter(({ sent }) => sent.ms <= endMs),
    );
    if (grievance === null) continue;
    const { events, nodes } = execution;
    const event = events.findLastIndex(
      ({ node, at }) => nodes[node] === visit.who && at <= Math.round(1_000 * endMs),
    );
    yield { ...grievance, event };
  }
}

/** `calls` ends when the customer gets the answer or gives up. */
function grievanceOf(
  day: Day,
  visit: Cart | Checkout,
  { sent, reply }: Call,
  calls: readonly Call[],
): Grievance | null {
  const { who, withinMs = patienceMs } = visit;
  const work = calls.filter((call) => call.from === "shop" && call.sent.ms >= sent.ms);
  const subject = subjectOf(day, visit, calls);
  const waitedMs = (reply?.arrived?.ms ?? Infinity) - sent.ms;
  if (reply === null || waitedMs >= patienceMs)
    return {
      reason: "no answer",
      says: `${subject} gives up after five seconds without an answer.`,
      advice: adviceOnWaiting(day, work),
    };

  const expected = answers[visit.expects];
  if (reply.status < expected.least || reply.status > expected.most) {
    const told = `${subject} gets ${replyWords(reply)} instead of ${expected.name}`;
    if (reply.status < 300) {
      // With a shared key, the bank repeats an old receipt even for a bad card.
      const wrong = visit.kind === "checkout" ? wrongReceipt(visit, reply, calls) : null;
      if (wrong?.reason === "shared receipt") return wrong;
      const { obstacle, advice } = whyNotForSale(day, visit);
      return { reason: "not refused", says: `${told}, although ${obstacle}.`, advice };
    }
    return { reason: "wrong status", says: `${told}.`, advice: adviceOnStatus(day, visit, reply, work) };
  }
  if (reply.status < 300) {
    const wrong = visit.kind === "cart" ? wrongTotal(visit, reply) : wrongReceipt(visit, reply, calls);
    if (wrong !== null) return wrong;
  }
  if (waitedMs <= withinMs) return null;
  return {
    reason: "slow",
    says: `${who} waits ${duration(Math.ceil(waitedMs))} for ${expected.name}, but the limit is ${duration(withinMs)}.`,
    advice: adviceOnWaiting(day, work),
  };
}

/** The start of a complaint: the customer, and what has happened to the order so far. */
function subjectOf(day: Day, visit: Cart | Checkout, calls: readonly Call[]): string {
  const { who } = visit;
  if (visit.kind === "cart") return who;
  const first = firstTryOf(day, visit);
  if (first?.expects === "error") return `After an error, ${who} sends the same order again, but`;
  if (first && isDoubleClick(first, visit)) return `${who} sends the same order twice within a second, but`;
  const charge = chargesIn(calls).find(({ fields }) => fields.order === visit.order);
  if (charge === undefined) return who;
  return `${who} pays ${dollars(charge.fields.amount)}${first ? " and sends the same order again" : ""}, but`;
}

/** The statuses of each answer. */
const answers = {
  total: { name: "a total", least: 200, most: 299 },
  "last known total": { name: "a total", least: 200, most: 299 },
  receipt: { name: "a receipt", least: 200, most: 299 },
  "wrong total": { name: "status 409 (wrong total)", least: 409, most: 409 },
  "sold out": { name: "status 409 (sold out)", least: 409, most: 409 },
  declined: { name: "status 402 (declined)", least: 402, most: 402 },
  error: { name: "“try again later” (status 500 or above)", least: 500, most: 599 },
};

function replyWords({ status, fields, text }: Reply): string {
  if (status < 300 && typeof fields.total === "number") return `a total of ${dollars(fields.total)}`;
  if (status < 300 && typeof fields.receipt === "string") return "a receipt";
  const plainText = text.startsWith("{") ? "" : text;
  const detail = typeof fields.error === "string" ? fields.error : plainText;
  return `status ${status}${detail && ` (${detail.slice(0, 100)})`}`;
}

function adviceOnStatus(
  day: Day,
  visit: Cart | Checkout,
  { status, fields, sent }: Reply,
  work: readonly Call[],
): string | undefined {
  if (visit.expects === "last known total")
    return "The shop has seen these prices before. Which answer would be both useful and honest?";
  if (visit.expects === "error")
    return "As far as the shop knows, nothing is wrong with this request. If the shop can't get a usable answer from a service, that isn't a no.";
  if (visit.expects === "declined" || visit.expects === "sold out")
    return "A clear no from a service is an answer, so pass it on.";
  const hasty = work.find((call) => call.sent.event === sent.event);
  if (hasty)
    return `The shop calls ${hostName(hasty.to)}, and answers in the same instant. Is an await missing?`;
  const advice = adviceOnSecondTry(day, visit, status, work) ?? adviceOn(day, work);
  if (advice !== null || status !== 409 || !("total" in fields)) return advice ?? undefined;
  return `The shop's total is ${quoted(fields.total)}, and the right one is ${totalAt(visit.items, visit.atMs)}. ${adviceOnTotal(visit, fields.total)}`;
}

function wrongTotal(visit: Cart, { fields: { total, stale }, sent }: Reply): Grievance | null {
  const { who, items, atMs, expects } = visit;
  if (stale === true && expects === "total")
    return {
      reason: "false alarm",
      says: `${who}'s cart is marked as stale, although the catalog is reachable.`,
      advice:
        "Warn only if a price may lag more than ten seconds, or customers will learn to ignore the warning.",
    };
  const oldestMs = stale === true ? 0 : atMs - longestLagMs;
  let allowed = [0];
  for (const item of items) {
    const prices = [...new Set([priceAt(item, oldestMs), priceAt(item, sent.ms)])];
    allowed = allowed.flatMap((sum) => prices.map((price) => sum + price));
  }
  if (allowed.some((sum) => sum === total)) return null;
  const right = totalAt(items, sent.ms);
  const fact = Number.isInteger(total)
    ? `${who}'s cart shows ${dollars(total)}, but it costs ${dollars(right)}.`
    : `${who}'s cart costs ${right} cents, but the shop sends ${quoted(total)} as the total.`;
  return { reason: "wrong total", says: fact, advice: adviceOnTotal(visit, total) };
}

function wrongReceipt(
  { who, order, items }: Checkout,
  { fields: { receipt } }: Reply,
  calls: readonly Call[],
): Grievance | null {
  const charge = chargesIn(calls).find(({ reply }) => reply!.fields.receipt === receipt);
  if (charge === undefined)
    return {
      reason: "false receipt",
      says: `${who} gets ${quoted(receipt)} as the receipt, but the bank has issued no such receipt.`,
      advice: "Charge the card, and pass on the receipt from the bank's answer.",
    };
  if (charge.fields.order !== order) {
    const key = charge.headers["idempotency-key"];
    const isShared =
      key &&
      calls.some(({ fields, headers }) => fields.order === order && headers["idempotency-key"] === key);
    const cause = isShared
      ? `Both have the Idempotency-Key ${quoted(key)}, so the bank sees one purchase. `
      : "";
    return {
      reason: "shared receipt",
      says: `${who} gets the receipt of another order.`,
      advice: `${cause}What distinguishes two orders?`,
    };
  }
  const reserved = calls
    .filter(({ to, reply }) => to === "stock" && reply?.fields.reserved === order)
    .flatMap(({ fields }) => fields.items);
  const ordered = items.map(({ id }) => id);
  if (ordered.every((id) => countOf(id, reserved) >= countOf(id, ordered))) return null;
  return {
    reason: "not reserved",
    says: `${who} gets a receipt for goods that the stock hasn't reserved.`,
    advice: "Reserve each item as often as it is listed, and wait for the reservation before you charge.",
  };
}

const countOf = (id: string, ids: readonly unknown[]) => ids.filter((each) => each === id).length;
