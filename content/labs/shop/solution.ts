// All money is in cents. "About this lab" describes the services.
type Product = { version: number; price: number | string };
type Order = {
  order: string; // its id, such as "order-17"
  card: string;
  items: string[];
  total: number; // as the customer saw it
};
type Notice = { payment: string; order: string };
type Payment = { order: string; status: "open" | "paid" };

const timeoutMs = 600; // a healthy call takes at most 400 ms
const mostAttempts = 3;
const longestWaitMs = 3000; // customers leave after five seconds
const freshMs = 10_000; // how far a cart may lag behind the catalog

// Calls a service, and waits if its rate limit says so.
async function call(url: string, options: RequestInit = {}) {
  let waitedMs = 0;
  while (true) {
    const response = await fetchWithRetries(url, options);
    if (response.status !== 429) return response;
    const seconds = Number(response.headers.get("Retry-After")) || 1;
    waitedMs += seconds * 1000;
    if (waitedMs > longestWaitMs) throw new Error(`${url} is busy`);
    await sleep(seconds * 1000);
  }
}

// Repeats a call that gets no answer. The first attempt may have
// worked, so every call must be safe to repeat.
async function fetchWithRetries(url: string, options: RequestInit) {
  for (let attempt = 1; ; attempt++) {
    try {
      const signal = AbortSignal.timeout(timeoutMs);
      return await fetch(url, { ...options, signal });
    } catch (error) {
      if (attempt === mostAttempts) throw error;
      // Give the service a moment. With many callers, add jitter.
      await sleep(50 * attempt);
    }
  }
}

// Outlasts a partition, so use it only if no customer is waiting.
async function keepCalling(url: string, options: RequestInit = {}) {
  while (true) {
    try {
      return await call(url, options);
    } catch {
      await sleep(2000);
    }
  }
}

function centsOf({ version, price }: Product) {
  if (version === 1) return Number(price);
  // Without rounding, "19.99" would be 1998.9999999999998 cents.
  if (version === 2) return Math.round(Number(price) * 100);
  throw new Error(`unknown version ${version}`);
}

// Starts the shop, and returns the function that answers requests.
export function shop() {
  // Variables that you declare here last from request to request.
  let catalog = "catalog1";
  const cache = new Map<string, { price: number; askedAt: number }>();
  const maybePaid = new Set<string>(); // purchases sent to the bank

  async function callCatalog(path: string) {
    const tried = catalog; // another request may change it meanwhile
    try {
      return await call(`http://${tried}${path}`);
    } catch (error) {
      const response = await call("http://directory/catalog");
      catalog = (await read<{ host: string }>(response)).host;
      if (catalog === tried) throw error;
      return await call(`http://${catalog}${path}`);
    }
  }

  async function fetchPrice(item: string) {
    const askedAt = performance.now();
    const query = "?omit=reviews,gallery";
    const path = `/items/${encodeURIComponent(item)}${query}`;
    const response = await callCatalog(path);
    const product = await read<Product>(response);
    const price = centsOf(product);
    cache.set(item, { price, askedAt });
    return price;
  }

  // A cart chooses availability: an old price is better than none.
  async function priceForCart(item: string) {
    const known = cache.get(item);
    if (known && performance.now() - known.askedAt < freshMs) {
      return { price: known.price, stale: false };
    }
    try {
      return { price: await fetchPrice(item), stale: false };
    } catch (error) {
      if (!known) throw error;
      return { price: known.price, stale: true };
    }
  }

  // A checkout chooses consistency: it never reads the cache.
  async function currentTotal(items: string[]) {
    return sum(await Promise.all(items.map(fetchPrice)));
  }

  async function cart(items: string[]) {
    const prices = await Promise.all(items.map(priceForCart));
    return answer(200, {
      total: sum(prices.map(({ price }) => price)),
      stale: prices.some(({ stale }) => stale),
    });
  }

  async function checkout({ order, card, items, total }: Order) {
    // If the bank may have the money, a new price must not refuse the
    // order. The repeated charge then brings back the same receipt.
    const purchase = JSON.stringify([order, items, total]);
    if (!maybePaid.has(purchase)) {
      const current = await currentTotal(items);
      if (current !== total) {
        return answer(409, { error: "wrong total", total: current });
      }
    }

    const reservation = await call("http://stock/reservations", {
      method: "POST",
      body: JSON.stringify({ order, items }),
    });
    if (reservation.status === 409) {
      return answer(409, { error: "sold out" });
    }
    if (!reservation.ok) throw new Error("the stock has failed");

    maybePaid.add(purchase);
    const charge = await call("http://bank/charges", {
      method: "POST",
      headers: {
        "Content-Type": "application/json",
        "Idempotency-Key": order,
      },
      body: JSON.stringify({ order, card, amount: total }),
    });
    if (charge.status === 402) {
      maybePaid.delete(purchase);
      return answer(402, { error: "card declined" });
    }

    const { receipt } = await read<{ receipt: string }>(charge);
    return answer(200, { receipt });
  }

  // Anybody can send a notice, so it is only a reason to ask the bank.
  // The bank sends its notice only once, so the shop must not give up.
  async function paid(notice: Notice) {
    const id = encodeURIComponent(notice.payment);
    const response = await keepCalling(`http://bank/payments/${id}`);
    if (response.status === 404) return answer(200, {});
    const payment = await read<Payment>(response);
    if (payment.status !== "paid") return answer(200, {});

    const shipment = await keepCalling("http://stock/shipments", {
      method: "POST",
      body: JSON.stringify({ order: payment.order }),
    });
    return answer(shipment.status, {});
  }

  async function route(request: Request) {
    const { pathname, searchParams } = new URL(request.url);
    if (pathname === "/cart") {
      return cart(searchParams.get("items")?.split(",") ?? []);
    }
    if (pathname === "/checkout") {
      return checkout((await request.json()) as Order);
    }
    if (pathname === "/paid") {
      return paid((await request.json()) as Notice);
    }
    return answer(404, { error: "no such page" });
  }

  return async (request: Request) => {
    try {
      return await route(request);
    } catch (error) {
      // An unanswered charge may have worked, so this is not a "no".
      // The customer can safely send the same order again.
      console.log(error);
      return answer(503, { error: "try again later" });
    }
  };
}

// Returns the JSON of a response. Throws unless its status is 2xx.
async function read<Body = Record<string, string>>(response: Response) {
  if (!response.ok) {
    throw new Error(`${response.url} answered ${response.status}`);
  }
  return (await response.json()) as Body;
}

function answer(status: number, body: object) {
  return Response.json(body, { status });
}

function sum(numbers: number[]) {
  return numbers.reduce((total, number) => total + number, 0);
}

// `await sleep(100)` pauses one request. The others go on.
function sleep(ms: number) {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
