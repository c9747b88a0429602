// Another design: classes, one deadline for each request, lookups that carts share, and a backlog of transfers.
// oxlint-disable no-restricted-globals, no-restricted-properties -- a service gets a simulated Date and Math.random
type Order = { order: string; card: string; items: string[]; total: number };
type Notice = { payment: string; order: string };
type Quote = { cents: number; askedAt: number };

const ATTEMPT_MS = 500;
const REQUEST_MS = 4_700;
const FRESH_MS = 9_000;
const BACKLOG_MS = 20_000;

class UnknownFormat extends Error {}

class Context {
  readonly signal = AbortSignal.timeout(REQUEST_MS);
  readonly #end = Date.now() + REQUEST_MS;

  async pause(ms: number) {
    if (Date.now() + ms + ATTEMPT_MS > this.#end) throw new Error("out of time");
    await new Promise((resolve) => setTimeout(resolve, ms));
  }

  async retry<T>(attempt: () => Promise<T>): Promise<T> {
    for (let failures = 0; ; failures++) {
      try {
        return await attempt();
      } catch (error) {
        if (failures === 3) throw error;
        await this.pause(Math.random() * 20 * 2 ** failures);
      }
    }
  }

  once(url: string | URL, init?: RequestInit) {
    const signal = AbortSignal.any([this.signal, AbortSignal.timeout(ATTEMPT_MS)]);
    return fetch(new Request(url, { ...init, signal }));
  }

  async send(url: string, init?: RequestInit): Promise<Response> {
    const response = await this.retry(() => this.once(url, init));
    if (response.status !== 429) return response;
    await response.body?.cancel();
    await this.pause(Number(response.headers.get("retry-after")) * 1000);
    return this.send(url, init);
  }

  post(url: string, body: object, key: string) {
    const headers = new Headers({ "content-type": "application/json" });
    headers.set("idempotency-key", key);
    return this.send(url, { method: "POST", headers, body: JSON.stringify(body) });
  }
}

async function json<T>(response: Response) {
  if (!response.ok) throw new Error(`status ${response.status}`);
  return (await response.json()) as T;
}

function toCents({ version, price }: { version: number; price: unknown }) {
  if (version === 1) return Number(price);
  if (version !== 2) throw new UnknownFormat(`version ${version}`);
  const [dollars, cents = ""] = String(price).split(".");
  return Number(dollars + cents.padEnd(2, "0"));
}

class Catalog {
  #host = "catalog1";
  readonly #quotes = new Map<string, Quote>();
  readonly #pending = new Map<string, Promise<number>>();

  async current(context: Context, item: string) {
    const askedAt = Date.now();
    const response = await context.retry(async () => {
      const url = new URL(`/items/${encodeURIComponent(item)}`, `http://${this.#host}`);
      url.searchParams.set("omit", "gallery,reviews");
      try {
        return await context.once(url);
      } catch (error) {
        this.#host = (await json<{ host: string }>(await context.once("http://directory/catalog"))).host;
        throw error;
      }
    });
    const cents = toCents(await json(response));
    this.#quotes.set(item, { cents, askedAt });
    return cents;
  }

  async recent(context: Context, item: string) {
    const known = this.#quotes.get(item);
    if (known && Date.now() - known.askedAt < FRESH_MS) return known;
    try {
      const lookup =
        this.#pending.get(item) ?? this.current(context, item).finally(() => this.#pending.delete(item));
      this.#pending.set(item, lookup);
      await lookup;
    } catch (error) {
      if (!known || error instanceof UnknownFormat) throw error;
    }
    return this.#quotes.get(item)!;
  }
}

const reply = (status: number, body = {}) => new Response(JSON.stringify(body), { status });

async function shipIfPaid(context: Context, notice: Notice) {
  const response = await context.send(`http://bank/payments/${encodeURIComponent(notice.payment)}`);
  if (response.status === 404) return;
  const { order, status } = await json<{ order: string; status: string }>(response);
  if (status === "paid" && order === notice.order)
    await context.post("http://stock/shipments", { order }, order);
}

export function shop() {
  const catalog = new Catalog();
  const receipts = new Map<string, object>();
  const maybePaid = new Set<string>();
  const backlog: Notice[] = [];

  const settle = (notice: Notice) => shipIfPaid(new Context(), notice).catch(() => backlog.push(notice));
  setInterval(() => backlog.splice(0).forEach(settle), BACKLOG_MS);

  const routes: Record<string, (context: Context, request: Request) => Promise<Response>> = {
    async "GET /cart"(context, request) {
      const items = new URL(request.url).searchParams.get("items")?.split(",") ?? [];
      const quotes = await Promise.all(items.map((item) => catalog.recent(context, item)));
      const stale = quotes.some(({ askedAt }) => Date.now() - askedAt > 10_000);
      return reply(200, { total: quotes.reduce((sum, { cents }) => sum + cents, 0), stale });
    },

    async "POST /checkout"(context, request) {
      const { order, card, items, total } = (await request.json()) as Order;
      if (receipts.has(order)) return reply(200, receipts.get(order));
      const purchase = JSON.stringify([order, items, total]);
      if (!maybePaid.has(purchase)) {
        const prices = await Promise.all(items.map((item) => catalog.current(context, item)));
        if (prices.reduce((a, b) => a + b, 0) !== total) return reply(409);
      }
      const reservation = await context.post("http://stock/reservations", { order, items }, order);
      if (!reservation.ok) return reply(409);
      maybePaid.add(purchase);
      const charge = await context.post(
        "http://bank/charges",
        { order, card, amount: total },
        `charge:${order}`,
      );
      if (charge.status === 402) {
        maybePaid.delete(purchase);
        return reply(402);
      }
      receipts.set(order, await json<object>(charge));
      return reply(200, receipts.get(order));
    },

    async "POST /paid"(_, request) {
      void settle((await request.json()) as Notice);
      return new Response(null, { status: 204 });
    },
  };

  return async (request: Request) => {
    const route = routes[`${request.method} ${new URL(request.url).pathname}`];
    return (
      route?.(new Context(), request).catch((error) => reply(503, { error: String(error) })) ?? reply(404)
    );
  };
}
