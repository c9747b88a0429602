/** Tells a run in the words of a shop. Every caption follows from its event, so it is true of any shop. */
import type { ServiceState } from "lightcone/services";
import type { PictureOptions, SceneEvent, StateView } from "lightcone/simulation";
import type { Message } from "./calls.ts";
import { type Day, firstCatalog, isCatalog, peopleOf } from "./day.ts";
import {
  counted,
  dollars,
  duration,
  fieldsIn,
  hostName,
  kilobytes,
  productName,
  quoted,
  screenText,
} from "./words.ts";

type Event = SceneEvent<ServiceState>;

export const pictureOf = (day: Day, opening: string): PictureOptions<ServiceState> => ({
  opening,
  clients: peopleOf(day),
  label,
  narrate(event) {
    if (event.kind !== "message" && event.kind !== "timer") return undefined;
    // A bill takes many carts, so only the customer and the catalog tell its story.
    if (event.node === "shop") return day.mostCatalogCalls === undefined ? atShop(event) : undefined;
    if (event.sent[0]?.message.type === "Call") return visit(event, event.sent[0].message);
    if (peopleOf(day).includes(event.node)) return atCustomer(event);
    return isCatalog(event.node) ? atCatalog(event, day) : atService(event);
  },
});

/** A node shows only facts that its messages lack. A service without any is drawn only if the shop calls it. */
export const viewOf =
  (day: Day) =>
  (state: ServiceState, { self }: { readonly self: string }): StateView => {
    if (isCatalog(self) && day.mostCatalogCalls !== undefined) return billOf(day, state);
    const role = lineOf(day, self, state);
    if (self === "shop") return { role, "waits for": state.waitsFor[0] ?? "nobody" };
    return role === null ? {} : { role };
  };

const billOf = ({ products, mostCatalogCalls = Infinity }: Day, { billed = 0 }: ServiceState): StateView => ({
  role: `only ${counted(products.length, "product")}`,
  "calls billed": billed > mostCatalogCalls ? `✗ ${billed}` : billed,
  budget: counted(mostCatalogCalls, "call"),
});

function lineOf(day: Day, node: string, state: ServiceState): string | null {
  if (node === "shop") return timeLimitOf(day);
  if (node === "stock") return state.shipped > 0 ? `${counted(state.shipped, "order")} shipped` : null;
  if (node === "bank") return state.taken ? `took ${state.taken}` : transfersOf(day);
  return isCatalog(node) ? catalogLine(day, node, state) : null;
}

/** The time in which the shop must answer, if it is the same for all customers. */
function timeLimitOf({ visits }: Day): string | null {
  const [limitMs, ...others] = new Set(
    visits.map((one) => (one.kind === "notice" ? undefined : one.withinMs)),
  );
  return limitMs === undefined || others.length > 0 ? null : `must answer in ${duration(limitMs)}`;
}

function transfersOf({ payments }: Day): string | null {
  if (payments === undefined) return null;
  const [only, ...others] = payments;
  return only && others.length === 0 ? `1 transfer, for ${only.order}` : counted(payments.length, "transfer");
}

function catalogLine({ products }: Day, node: string, state: ServiceState): string | null {
  if (node !== firstCatalog && !state.hasTakenOver) return null;
  const name = products.map(({ id }) => productName(id)).find((each) => state[each] !== undefined);
  if (name !== undefined) return `${name}: ${state[name]}`;
  if (state.hasTakenOver) return "is the catalog now";
  const [only, ...others] = products;
  return only?.record && others.length === 0 ? `${productName(only.id)}: ${dollars(only.cents)}` : null;
}

const requestLabels: Readonly<Record<string, string>> = {
  "/cart": "my total?",
  "/checkout": "I'll buy",
  "/reservations": "reserve",
  "/payments": "paid?",
  "/catalog": "where?",
};

const isLarge = (body: string) => body.length > 1_000;

function label({ request, status = 0, headers, body = "" }: Message): string | undefined {
  const fields = fieldsIn(body);
  if (request?.startsWith("GET /items/")) return `${productName(request)}?`;
  if (request === "POST /charges") return `charge ${dollars(fields.amount)}`;
  if (request === "POST /paid") return `${fields.order} is paid`;
  if (request === "POST /shipments") return `ship ${fields.order}`;
  if (request !== undefined) return requestLabels[/\/\w*/.exec(request)![0]];
  if (isLarge(body)) return `${kilobytes(body.length)} record`;
  if ("price" in fields)
    return fields.version === 1
      ? `${fields.price} cents`
      : `version ${fields.version}: ${quoted(fields.price)}`;
  if (status === 429 && headers?.["retry-after"]) return `busy, retry in ${headers["retry-after"]} s`;
  const word = fields.host ?? fields.status ?? ["reserved", "shipped"].find((name) => name in fields);
  return typeof word === "string" ? word : screenText(status, fields);
}

const goods = (ids: readonly string[]) =>
  ids.length > 2 ? `${ids.length} items` : ids.map((id) => `a ${productName(id)}`).join(" and ");

function visit({ node: who, past }: Event, { request = "", body }: Message): string {
  const { order, items, total } = fieldsIn(body);
  if (request === "POST /checkout") {
    const isRepeat = past
      .slice(0, -1)
      .some(({ node, sent }) => node === who && sent[0]?.message.body === body);
    return isRepeat
      ? `${who} sends the same order again.`
      : `${who} orders ${goods(items as string[])} for ${dollars(total)}.`;
  }
  if (request !== "POST /paid") return `${who} opens a cart with ${goods(request.split(","))}.`;
  return who === "bank"
    ? `The bank tells the shop that ${order} is paid.`
    : `${who} writes to the shop: “This is the bank. I have the money for ${order}.”`;
}

function atCustomer({ node, message, before, state, states, timeMs, past }: Event): string | undefined {
  if (before?.screen === state.screen) return undefined;
  const taken = states.bank?.taken ? ` The bank has taken ${states.bank.taken} in all.` : "";
  if (message === null) return `${node} gives up without an answer.${taken}`;
  const asked = past.find((event) => event.node === node && event.sent[0]?.message.id === message.id);
  if (asked?.sent[0]?.message.request === "POST /paid") return undefined;
  return `${asked ? `After ${duration(Math.ceil(timeMs - asked.timeMs))}, ` : ""}${node} reads “${state.screen}”.${taken}`;
}

function atShop({ sent, message, timer }: Event): string | undefined {
  const { body = "" } = (message ?? {}) as Message;
  const prices = sent.filter(({ to }) => isCatalog(to));
  const deeds = sent
    .filter(({ to }) => prices.length < 2 || !isCatalog(to))
    .map(({ to, message }) => deed(to, message));
  if (prices.length > 1) deeds.unshift(`asks ${prices[0]!.to} for ${prices.length} prices at once`);
  const sentences = [
    isLarge(body) && `A record of ${kilobytes(body.length)} has squeezed through the link.`,
    timer?.startsWith("refused") && "The host refuses the connection.",
    timer?.startsWith("timeout") && sent.length > 0 && "A timeout expires.",
    deeds.length > 0 && `The shop ${[...new Set(deeds)].join(" and ")}.`,
  ];
  return sentences.filter(Boolean).join(" ") || undefined;
}

function deed(to: string, { request, body }: Message): string {
  if (request === undefined) return `answers ${hostName(to)}`;
  if (request.startsWith("GET /items/")) return `asks ${hostName(to)} about the ${productName(request)}`;
  if (request.startsWith("GET /payments/")) return `asks ${hostName(to)} about the payment`;
  const wishes: Record<string, string> = {
    "POST /charges": `to charge ${dollars(fieldsIn(body).amount)}`,
    "POST /reservations": "to reserve the goods",
    "POST /shipments": "to ship the order",
    "GET /catalog": "where the catalog is",
  };
  return `asks ${hostName(to)} ${wishes[request] ?? `for ${quoted(request)}`}`;
}

function atCatalog(event: Event, day: Day): string | undefined {
  const { products, mostCatalogCalls = Infinity } = day;
  const { kind, before, state, sent } = event;
  if (state.hasTakenOver && !before?.hasTakenOver) return `From now on, ${event.node} is the catalog.`;
  if (kind === "timer") {
    const name = products.map(({ id }) => productName(id)).find((each) => before?.[each] !== state[each]);
    return name && `In the catalog, the ${name} now costs ${state[name]}.`;
  }
  if (state.billed) {
    const isWorthTelling = state.billed % products.length === 0 || state.billed > mostCatalogCalls;
    return isWorthTelling
      ? `The catalog answers the shop, and has now billed ${counted(state.billed, "call")}.`
      : undefined;
  }
  const { price, version } = fieldsIn(sent[0]?.message.body);
  if (price === undefined) return atService(event);
  if (version !== 1) return `The catalog answers in version ${version}: the price is ${quoted(price)}.`;
  // A large cart would have a step for each product.
  return products.length > 3 ? undefined : `The catalog answers: ${price} cents.`;
}

function atService({ node, sent: [answer], state }: Event): string | undefined {
  if (answer === undefined) return undefined;
  const { status, body, headers } = answer.message as Message;
  const fields = fieldsIn(body);
  if (status === 429)
    return `The bank answers 429: “Too many requests. Come back in ${headers?.["retry-after"]} s.”`;
  if (fields.error) return `The answer of ${hostName(node)} is ${status}: “${fields.error}”.`;
  if (fields.repeated) return "The bank knows this key. It takes no money, and sends the same receipt again.";
  if (fields.receipt)
    return `The bank charges the card, and sends a receipt. It has taken ${state.taken} in all.`;
  if (fields.status)
    return `The bank answers that this payment is for ${fields.order}, and is ${fields.status}.`;
  if (fields.reserved) return "The stock confirms the reservation.";
  if (fields.shipped)
    return `The parcel for ${fields.shipped} is on its way${state.isUnpaid ? ", but no transfer has paid for it" : ""}.`;
  return fields.host ? `The directory answers: ${fields.host}.` : undefined;
}
