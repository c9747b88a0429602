/** The complaints of the bank, the stock and the accountant. */
import { adviceOn, whyNotForSale } from "./advice.ts";
import { type Call, chargesIn, type Complaint, isAbout, isRepeatOf, waitMsIn } from "./calls.ts";
import { type Day, isCatalog, isPaidAt, slowestCallMs } from "./day.ts";
import { counted, dollars, duration, hostName, quoted } from "./words.ts";

export function* wrongCharges(day: Day, calls: readonly Call[]): Generator<Complaint> {
  const charges = chargesIn(calls);
  for (const charge of charges) {
    const { order, card, amount } = charge.fields;
    const { event } = charge.reply!.sent;
    // An order that got an error may succeed later, so its last visit counts.
    const visit = day.visits.findLast((each) => each.kind === "checkout" && each.order === order);
    const first = charges.find(({ fields }) => fields.order === order)!;
    if (visit?.kind !== "checkout" || card !== visit.who || amount !== visit.total) {
      const says = `The bank takes ${dollars(amount)} from the card ${quoted(card)} for ${quoted(order)}, but nobody agreed to that.`;
      const advice = "Charge only the order, the card and the total that the customer sent.";
      yield { reason: "wrong charge", says, advice, event };
    } else if (first !== charge) {
      const says = `${visit.who} pays ${dollars(amount)} twice for one order.`;
      yield { reason: "charged twice", says, advice: adviceOnKeys(first, charge), event };
    } else if (visit.expects !== "receipt") {
      const { obstacle, advice } = whyNotForSale(day, visit);
      const says = `${visit.who} pays ${dollars(amount)}, although ${obstacle}.`;
      yield { reason: "not for sale", says, advice, event };
    }
  }
}

function adviceOnKeys(...charges: Call[]): string {
  const keys = charges.map(({ headers }) => headers["idempotency-key"]);
  return keys.every(Boolean)
    ? `The two calls have different keys, ${keys.map(quoted).join(" and ")}, so the bank sees two purchases. What stays the same whenever an order is repeated?`
    : "The bank recognizes a repeat only if both calls have the header Idempotency-Key.";
}

/** Each request to the shop may have one call under way, so the two calls of a double click are no retry. */
export function* earlyRetries(calls: readonly Call[]): Generator<Complaint> {
  const toBank = calls.filter(({ to }) => to === "bank");
  for (const [place, retry] of toBank.entries()) {
    const complaints = toBank
      .slice(0, place)
      .filter((call) => isRepeatOf(call, retry))
      .flatMap((call) => tooEarly(call, retry) ?? []);
    if (complaints.length === 0) continue;
    const requests = calls.filter(
      (call) =>
        call.to === "shop" && call.arrived && call.arrived.ms <= retry.sent.ms && isAbout(call, retry),
    );
    if (complaints.length >= requests.length) yield complaints.at(-1)!;
  }
}

function tooEarly({ sent, reply }: Call, retry: Call): Complaint | null {
  if (!reply?.arrived || !retry.arrived) return null;
  const { event } = retry.arrived;
  if (retry.sent.ms < Math.min(reply.arrived.ms, sent.ms + slowestCallMs)) {
    const says = `The shop calls the bank again after only ${duration(retry.sent.ms - sent.ms)}, while the answer to the same call is still to come.`;
    const advice = `A healthy call may take ${slowestCallMs} ms, so wait that long before you repeat it.`;
    return { reason: "impatient", says, advice, event };
  }
  if (reply.status !== 429 || retry.arrived.ms >= reply.sent.ms + waitMsIn(reply)) return null;
  const pause = duration(Math.max(0, retry.sent.ms - reply.arrived.ms));
  const says = `The bank asked for a pause of ${duration(waitMsIn(reply))}, but the shop calls again after ${pause}.`;
  return {
    reason: "early retry",
    says,
    advice: "Await the time in Retry-After, which counts seconds.",
    event,
  };
}

export function* wrongShipments(day: Day, calls: readonly Call[]): Generator<Complaint> {
  const { payments = [] } = day;
  const shipments = calls.filter(({ to, reply }) => to === "stock" && reply?.fields.shipped !== undefined);
  for (const shipment of shipments) {
    const { order } = shipment.fields;
    const { event, ms } = shipment.reply!.sent;
    if (payments.some((payment) => payment.order === order && isPaidAt(payment, ms))) continue;
    if (chargesIn(calls).some(({ fields }) => fields.order === order)) continue;
    const says = `The stock ships ${quoted(order)}, which nobody has paid for.`;
    yield { reason: "unpaid", says, advice: adviceOnTrust(shipment, calls), event };
  }
  for (const notice of calls.filter(({ from }) => from === "bank")) {
    if (!shipments.some(({ fields }) => fields.order === notice.fields.order))
      yield notShipped(day, notice, calls);
  }
}

function notShipped(day: Day, notice: Call, calls: readonly Call[]): Complaint {
  const { fields, sent, arrived, reply } = notice;
  const requests = calls.filter(({ to }) => to === "shop");
  const work = calls
    .filter((call) => call.from === "shop" && call.sent.ms >= sent.ms)
    .filter((call) => isAbout(notice, call) || !requests.some((other) => isAbout(other, call)));
  const { event } = reply?.sent ?? work.at(-1)?.sent ?? arrived ?? sent;
  const paid = `The bank has the money for ${quoted(fields.order)} and says so`;
  const lastTry = work.findLast(({ to }) => to === "stock" || to === "bank");
  if (day.outage && lastTry && !lastTry.reply?.arrived)
    return {
      reason: "not shipped",
      says: `${paid}, but a minute after the partition, the order still hasn't shipped.`,
      advice: `The shop called ${hostName(lastTry.to)} about it only while it was cut off. The bank won't send its notice again, and no customer is waiting, so keep trying.`,
      event: Math.max(event, lastTry.sent.event),
    };
  const isCrowded = requests.some(
    (other) => other !== notice && Math.abs(other.sent.ms - sent.ms) < slowestCallMs,
  );
  const rule = isCrowded
    ? "Another notice came at almost the same time. Each real one must still lead to POST /shipments."
    : "A real payment must still lead to POST /shipments.";
  return {
    reason: "not shipped",
    says: `${paid}, but the order doesn't ship.`,
    advice: adviceOn(day, work) ?? rule,
    event,
  };
}

function adviceOnTrust(shipment: Call, calls: readonly Call[]): string {
  const earlier = calls.slice(0, calls.indexOf(shipment));
  const latest = earlier.findLast(({ to }) => to === "bank" || to === "shop");
  if (latest?.to !== "bank" || !latest.reply)
    return "Anybody can write the body and the headers of a request. Who really knows whether the money has arrived?";
  const { status, fields } = latest.reply;
  if (status !== 200)
    return `The bank answered with status ${status}. fetch doesn't throw for that, so look at response.ok.`;
  return fields.status === "paid"
    ? `The payment is real, but the bank says that it is for ${quoted(fields.order)}.`
    : `The payment exists, but the bank says that its status is ${quoted(fields.status)}.`;
}

export function* highBill(
  { mostCatalogCalls = Infinity, visits }: Day,
  calls: readonly Call[],
): Generator<Complaint> {
  const endMs = visits.at(-1)!.atMs + slowestCallMs;
  const billed = calls.filter(({ to, arrived }) => isCatalog(to) && arrived && arrived.ms <= endMs);
  if (billed.length <= mostCatalogCalls) return;
  const says = `The catalog bills ${billed.length} calls for ${counted(visits.length, "cart")}, but the budget is ${mostCatalogCalls}.`;
  const advice = "No price has changed. For how long may the shop reuse the price of each product?";
  yield { reason: "bill", says, advice, event: billed.at(-1)!.arrived!.event };
}
