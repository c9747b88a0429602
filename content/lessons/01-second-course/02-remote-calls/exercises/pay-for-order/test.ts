import {
  fails,
  judge,
  overFaults,
  overInputs,
  type Picker,
  privateSeed,
  type Strike,
} from "lightcone/checkers/judge";
import { defineServices, type Service, type ServiceState } from "lightcone/services";
import {
  clog,
  crash,
  delay,
  type DrawnMessage,
  drop,
  type Fault,
  restart,
  type SceneEvent,
  simulate,
} from "lightcone/simulation";

const _dayMs = 86_400_000;
const _book = { id: 7, cents: 900 };

type _Day = {
  orders?: readonly (typeof _book)[];
  isDeclined?: boolean;
  takesMs?: number;
  /** Whether a proxy replaces the first reply with a 504. */
  hasProxyError?: boolean;
  /** The bank's replies do not get through before this time. */
  silentUntilMs?: number;
  /** At these times, the proxy passes each request on, but answers 504 at once. */
  proxyOutages?: readonly Pick<Strike, "atMs" | "forMs">[];
  faults?: Fault[];
  /** After this many events, the shop counts as stuck. */
  events?: number;
};

const _bank =
  ({
    orders = [_book],
    isDeclined = false,
    takesMs = 30,
    hasProxyError = false,
    silentUntilMs = 0,
    proxyOutages = [],
  }: _Day): Service =>
  ({ report }) => {
    const statuses = new Map<string, number>();
    let charges = 0;
    let recentMs: number[] = [];
    let mostPerSecond = 0;
    async function handle(request: Request) {
      recentMs = [...recentMs.filter((ms) => ms > Date.now() - 1000), Date.now()];
      mostPerSecond = Math.max(mostPerSecond, recentMs.length);
      report({ charges, mostPerSecond });
      const key = request.headers.get("Idempotency-Key") ?? crypto.randomUUID();
      const { cents } = await request.json();
      if (!orders.some((order) => order.cents === cents))
        return new Response("No order has this price", { status: 400 });
      const isNew = !statuses.has(key);
      if (isNew) {
        statuses.set(key, 409);
        await sleep(takesMs);
        if (!isDeclined) report({ charges: ++charges });
        statuses.set(key, isDeclined ? 402 : 200);
      }
      if (performance.now() < silentUntilMs) await new Promise(() => {});
      const isReplaced = hasProxyError && isNew && statuses.size === 1;
      return new Response(null, { status: isReplaced ? 504 : statuses.get(key)! });
    }
    return (request) => {
      const response = handle(request);
      const isOut = proxyOutages.some(
        ({ atMs, forMs }) => atMs <= performance.now() && performance.now() < atMs + forMs,
      );
      return isOut ? new Response(null, { status: 504 }) : response;
    };
  };

function _unlessBug(error: unknown): string {
  if (error instanceof TypeError || error instanceof ReferenceError) throw error;
  return `${String(error)}, thrown at ${Math.floor(performance.now())} ms`;
}

function _label({ type, headers, status }: DrawnMessage) {
  if (type === "Answer")
    return { 200: "200: charged", 402: "402: declined", 409: "409: try later" }[Number(status)];
  const key: string | undefined = Object(headers)["idempotency-key"];
  return key === undefined
    ? "charge, no key"
    : `charge, key “${key.length > 12 ? `…${key.slice(-6)}` : key}”`;
}

function _caption({ node, message, sent: [next], before, state }: SceneEvent<Partial<ServiceState>>) {
  if (node === "bank") {
    if (!(state?.charges > (before?.charges ?? 0))) return message !== null && "A request reaches the bank.";
    return state.charges > 1
      ? "The bank finds no key that it knows, so it charges the card again."
      : "The bank charges the card.";
  }
  const hears = message ? ` gets status ${message.status}, and` : "";
  if (state?.results?.length > (before?.results?.length ?? 0))
    return `The shop${hears} ends with “${state.results.at(-1)}”.`;
  if (!next) return message !== null && `The shop gets status ${message.status}.`;
  return `The shop${hears} sends a request for a charge.`;
}

function _play(day: _Day) {
  const { orders = [_book], faults = [], events = 6_000 } = day;
  const shop: Service = async ({ report }) => {
    const results: string[] = [];
    for (const order of orders) {
      results.push(await payFor({ ...order }).catch(_unlessBug));
      report({ results });
    }
  };
  const services = defineServices(
    { shop, bank: _bank(day) },
    {
      startDate: "2025-01-15",
      view: ({ results, charges }, { self }) =>
        self === "shop"
          ? { result: results?.join(", ") ?? null }
          : {
              charged: {
                value: `${charges ?? 0}×`,
                shouldBe: charges > orders.length ? `${orders.length}×` : undefined,
              },
            },
      picture: { label: _label, narrate: _caption },
    },
  );
  return simulate(services, {
    nodes: ["shop", "bank"],
    model: network(),
    faults,
    seed: privateSeed(1),
    // The task sets no deadline, so a long backoff is fine.
    until: { timeMs: 3 * _dayMs, events },
  });
}

type _Run = ReturnType<typeof _play>;

/** Shows the run at the first event after which a node has reported such facts. */
function _shownWhen(run: _Run, holds: (facts: ServiceState) => boolean) {
  const event = run.trace.events.state.findIndex((state) => holds(Object(state)));
  return { shows: run, event: event < 0 ? undefined : event };
}

/** Every order ends with the true result and the right number of charges. */
function _isSettled(run: _Run, day: _Day) {
  const results: string[] = atEnd(run, "shop").results ?? [];
  const { charges = 0 } = atEnd(run, "bank");
  const orders = day.orders?.length ?? 1;
  const truth = day.isDeclined ? "declined" : "paid";
  const wrong = results.find((result) => result !== truth);
  const lastOfShop = run.trace.events.state.findLastIndex(
    (_, event) => run.trace.events.node.at(event) === 0,
  );
  const because = (sentence: string) => fails(sentence, { shows: run, event: lastOfShop });
  const bought = orders === 1 ? "one order" : `${orders} orders`;
  const charged = ["never charged", "charged once", "charged twice"][charges] ?? `charged ${charges} times`;
  if (charges > orders)
    return fails(
      `The card is ${charged} for ${bought}, because the bank takes a retry for a new payment.`,
      _shownWhen(run, (bank) => bank.charges === charges),
    );
  if (results.length < orders)
    return because(
      run.endedBy === "quiescence"
        ? "The shop waits forever for an answer that never comes, so the order stays pending."
        : `After ${Math.round(run.end.timeMs / 1000)} seconds, the shop still hasn't returned “paid” or “declined”.`,
    );
  if (wrong !== undefined)
    return fails(
      `The shop ends with “${wrong}”, but ${day.isDeclined ? "this is a card that the bank declines" : `the card is good, and is ${charged}`}.`,
      _shownWhen(run, (shop) => shop.results?.includes(wrong)),
    );
  if (!day.isDeclined && charges < orders)
    return fails(
      `The shop considers ${bought} settled, but the card is ${charged}.`,
      _shownWhen(run, (shop) => shop.results?.length === orders),
    );
  return true;
}

function _settles(...days: _Day[]) {
  for (const day of days) {
    const outcome = _isSettled(_play(day), day);
    if (outcome !== true) return outcome;
  }
  return true;
}

function _keepsPace(run: _Run, situation: string, reason?: string) {
  const { mostPerSecond = 0 } = atEnd(run, "bank");
  return (
    mostPerSecond <= 20 ||
    fails(
      `While ${situation}, the bank gets ${mostPerSecond} requests in one second, but only 20 are allowed.`,
      { ..._shownWhen(run, (bank) => bank.mostPerSecond === mostPerSecond), ...(reason && { reason }) },
    )
  );
}

const _busyDays: Record<string, _Day> = {
  // After its restart, the shop meets its own running payment, however long its timeout is.
  "the payment is running": {
    takesMs: 2000,
    faults: [crash("shop", { atMs: 25 }), restart("shop", { atMs: 200 })],
  },
  "the proxy answers 504": { proxyOutages: [{ atMs: 0, forMs: 2000 }] },
  "no reply gets through": { silentUntilMs: 2000 },
};

/** The events are enough for 20 requests per second. */
const _longDays: Record<string, _Day> = {
  "the proxy answers 504": { proxyOutages: [{ atMs: 0, forMs: 130_000 }], events: 20_000 },
  "the payment is running": { ..._busyDays["the payment is running"], takesMs: 70_000, events: 12_000 },
  "no request gets through": { faults: [clog("shop", "bank", { atMs: 0, forMs: 610_000 })], events: 50_000 },
};

const _slowDay = (seed: number): _Day => ({ takesMs: 400, isDeclined: seed % 3 === 0 });

/** The digits of the last two orders are the same if id and price are written in a row. */
function _pickOrders(pick: Picker) {
  const id = pick.integer(0, 10 ** 12);
  const cents = pick.integer(1, 10 ** 7);
  const orders = [
    { id, cents },
    { id: id + pick.oneOf([pick.integer(1, 10 ** 12), 10 ** 9, 2 ** 32]), cents },
    ...pick.oneOf([
      [],
      [
        { id: 10 ** 13 + 1, cents: 1_900 },
        { id: 10 ** 14 + 11, cents: 900 },
      ],
    ]),
  ];
  const downMs = pick.integer(15, 2 * _dayMs);
  const faults = [crash("shop", { atMs: 25 }), restart("shop", { atMs: 25 + downMs })];
  const day: _Day = { orders, faults };
  const listed = orders.map((order) => `${order.id} (${order.cents} cents)`).join(", ");
  return {
    args: [day] as const,
    story: `The orders are ${listed}, and the shop is down for ${downMs} ms.`,
    check: (run: _Run) => _isSettled(run, day),
  };
}

judge({
  "on a calm day, an order is paid or declined as the bank says": () => _settles({}, { isDeclined: true }),
  "an order is paid although a request is lost": () =>
    _settles({ faults: [drop("shop", "bank", { nth: 1 })] }),
  "an order is paid once although a reply is lost": () =>
    _settles({ faults: [drop("bank", "shop", { nth: 1 })] }),
  "an order is paid once although the shop crashes": () =>
    _settles({ faults: [crash("shop", { atMs: 25 }), restart("shop", { atMs: 200 })] }),
  "two orders with the same price are both paid": () => _settles({ orders: [_book, { ..._book, id: 8 }] }),
  "the shop waits for the result of a slow payment": () =>
    _settles({ takesMs: 700 }, { takesMs: 700, isDeclined: true }),
  "the shop finds out the result after an error of a proxy": () =>
    _settles({ hasProxyError: true }, { hasProxyError: true, isDeclined: true }),
  "the shop finds out the result after ten seconds of silence": () =>
    _settles({ silentUntilMs: 10_000 }, { silentUntilMs: 10_000, isDeclined: true }),
  "the shop sends at most 20 requests per second": () => {
    for (const [situation, day] of Object.entries(_busyDays)) {
      const outcome = _keepsPace(_play(day), situation);
      if (outcome !== true) return outcome;
    }
    return true;
  },
  "the result is right after long, repeated and combined faults": () =>
    overFaults({
      kinds: {
        proxy: ({ forMs }) => `the proxy starts to answer 504 for ${forMs} ms`,
        outage: ({ atMs, forMs }) => clog("bank", "shop", { atMs, forMs }),
        crash: ({ atMs }) => [crash("shop", { atMs }), restart("shop", { atMs: atMs + 15 })],
        "lost request": ({ nth }) => drop("shop", "bank", { nth }),
        "late request": ({ nth, forMs }) => delay("shop", "bank", { nth, forMs: Math.min(forMs, 1000) }),
      },
      withinMs: 300,
      longestMs: 20_000,
      messages: 1,
      count: 20,
      run: ({ faults, strikes, seed }) =>
        _play({ ..._slowDay(seed), faults, proxyOutages: strikes.filter(({ kind }) => kind === "proxy") }),
      check: (run, { seed }) => _isSettled(run, _slowDay(seed)),
    }),
  "the shop keeps asking for minutes if it must, and never too often": () => {
    for (const [situation, day] of Object.entries(_longDays)) {
      const run = _play(day);
      const outcome = [_keepsPace(run, situation, "too often"), _isSettled(run, day)].find(
        (one) => one !== true,
      );
      if (outcome) return outcome;
    }
    return true;
  },
  "other orders are paid once each, however long the shop is down": () =>
    overInputs(_play, _pickOrders, { count: 40 }),
});
