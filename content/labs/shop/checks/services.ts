/** The people and services around the shop. They use only standard globals, so they also run on real servers. */
import type { Service, ServiceContext } from "lightcone/services";
import { catalogAt, type Day, isPaidAt, patienceMs, peopleOf, priceAt, type Visit } from "./day.ts";
import { dollars, fieldsIn, productName, screenText } from "./words.ts";

export const servicesOf = (day: Day): Record<string, Service> => ({
  catalog: (context) => catalog(day, context),
  stock: (context) => stock(day, context),
  bank: (context) => bank(day, context),
  directory: () => directory(day),
  ...Object.fromEntries(peopleOf(day).map((who) => [who, (context: ServiceContext) => person(day, context)])),
});

const refuse = (status: number, error: string, headers: Record<string, string> = {}) =>
  Response.json({ error }, { status, headers });

const routeOf = ({ method, url }: Request) => `${method} ${new URL(url).pathname}`;

function stopwatch() {
  const start = performance.now();
  return () => performance.now() - start;
}

function catalog(day: Day, { self, report }: ServiceContext) {
  const { products, moves = [], reviewBytes = 0, mostCatalogCalls } = day;
  const now = stopwatch();
  const move = moves.find(({ host }) => host === self);
  if (move) setTimeout(() => report({ hasTakenOver: true }), move.atMs);
  for (const { id, cents, change } of products) {
    if (change === undefined) continue;
    report({ [productName(id)]: dollars(cents) });
    setTimeout(() => report({ [productName(id)]: dollars(change.cents) }), change.atMs);
  }
  return (request: Request) => {
    if (mostCatalogCalls !== undefined) report(({ billed = 0 }) => ({ billed: billed + 1 }));
    const route = routeOf(request);
    const product = products.find(({ id }) => route === `GET /items/${id}`);
    if (product === undefined) return refuse(404, "use GET /items/ID with the id of one product");
    const record = {
      version: 1,
      name: productName(product.id),
      price: priceAt(product, now()),
      reviews: "".padEnd(0.3 * reviewBytes, "Would buy again. "),
      gallery: "data:image/png;base64,".padEnd(reviewBytes, "iVBORw0KGgo").slice(0, 0.7 * reviewBytes),
      ...product.record,
    };
    const omitted = new URL(request.url).searchParams.getAll("omit").flatMap((names) => names.split(","));
    const unknown = omitted.find((name) => !(name in record));
    if (unknown !== undefined) return refuse(400, `a record has no field '${unknown}'`);
    const fields = Object.entries(record).filter(([name]) => name === "version" || !omitted.includes(name));
    return Response.json(Object.fromEntries(fields));
  };
}

function stock({ products, payments }: Day, { report }: ServiceContext) {
  const now = stopwatch();
  const reserved = new Set<string>();
  const shipped = new Set<string>();
  return async (request: Request) => {
    const { order, items } = fieldsIn(await request.text());
    if (typeof order !== "string") return refuse(400, "send JSON with an order");
    if (routeOf(request) === "POST /shipments") {
      const isUnpaid = payments?.every((payment) => payment.order !== order || !isPaidAt(payment, now()));
      report({ shipped: shipped.add(order).size, isUnpaid: isUnpaid === true });
      return Response.json({ shipped: order });
    }
    if (routeOf(request) !== "POST /reservations" || !Array.isArray(items))
      return refuse(400, "use POST /shipments, or POST /reservations with items");
    if (products.some(({ id, isSoldOut }) => isSoldOut && items.includes(id))) return refuse(409, "sold out");
    report({ reserved: reserved.add(order).size });
    return Response.json({ reserved: order });
  };
}

function bank(day: Day, { self, report }: ServiceContext) {
  const now = stopwatch();
  const receipts = new Map<string, string>();
  const waits = [...(day.waitSeconds ?? [])];
  let busyUntil = 0;
  let charges = 0;
  let taken = 0;
  schedule(day, self, (visit) => send(visit).catch(() => {}));

  async function charge(request: Request) {
    const { order, card, amount } = fieldsIn(await request.text());
    if (day.bankMs) await new Promise((resolve) => setTimeout(resolve, day.bankMs));
    if (typeof order !== "string" || typeof card !== "string" || typeof amount !== "number")
      return refuse(400, "send JSON with order, card and amount");
    const key = request.headers.get("idempotency-key");
    if (key && receipts.has(key)) return Response.json({ receipt: receipts.get(key), repeated: true });
    if (card === day.badCard) return refuse(402, "declined");
    charges += 1;
    taken += amount;
    report({ taken: dollars(taken) });
    const receipt = `receipt-${charges}`;
    if (key) receipts.set(key, receipt);
    return Response.json({ receipt });
  }

  return (request: Request) => {
    const ms = now();
    if (ms >= busyUntil) busyUntil = ms + 1_000 * (waits.shift() ?? 0);
    if (ms < busyUntil) {
      const seconds = Math.ceil(Math.round(busyUntil - ms) / 1_000);
      return refuse(429, "too many requests", { "retry-after": String(seconds) });
    }
    if (routeOf(request) === "POST /charges") return charge(request);
    if (!routeOf(request).startsWith("GET /payments/"))
      return refuse(400, "use POST /charges or GET /payments/ID");
    const payment = day.payments?.find(({ id }) => routeOf(request) === `GET /payments/${id}`);
    if (payment === undefined) return refuse(404, "no such payment");
    return Response.json({ order: payment.order, status: isPaidAt(payment, now()) ? "paid" : "open" });
  };
}

function directory(day: Day) {
  const now = stopwatch();
  return (request: Request) =>
    routeOf(request) === "GET /catalog"
      ? Response.json({ host: catalogAt(day, now()) })
      : refuse(404, "use GET /catalog");
}

function person(day: Day, { self, report }: ServiceContext) {
  schedule(day, self, async (visit) => {
    report({ screen: "waiting" });
    try {
      const response = await send(visit);
      report({ screen: screenText(response.status, fieldsIn(await response.text())) });
    } catch {
      report({ screen: "no answer" });
    }
  });
}

function schedule({ visits }: Day, who: string, begin: (visit: Visit) => unknown) {
  for (const visit of visits) if (visit.who === who) setTimeout(() => begin(visit), visit.atMs);
}

function send(visit: Visit) {
  const signal = AbortSignal.timeout(patienceMs);
  const post = (path: string, body: object, headers = {}) =>
    fetch(`http://shop${path}`, { method: "POST", body: JSON.stringify(body), headers, signal });
  if (visit.kind === "notice")
    return post("/paid", { payment: visit.payment, order: visit.order }, { "x-sender": "bank" });
  const items = visit.items.map(({ id }) => id);
  if (visit.kind === "cart") return fetch(`http://shop/cart?items=${items.join(",")}`, { signal });
  return post("/checkout", { order: visit.order, card: visit.who, items, total: visit.total });
}
