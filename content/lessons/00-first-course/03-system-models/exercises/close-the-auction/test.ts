import { fails, judge, overInputs, type Picker } from "lightcone/checkers/judge";
import { asynchronous, executionOf, type Run, synchronous, type Timing } from "lightcone/simulation";

type _Delays = Participant["delaysMs"];
type _Sale = { to: string; atMs: number };
type _Flaw = { says: string; reason: string; atMs?: number };
type _Rule = (sales: readonly _Sale[], all: Participant[], deltaMs: number) => _Flaw | undefined;

const _prices = [[20, 90], [90, 20], [30, 30], [40], [9, 100, 30]];

/** Every way to give each bidder one of these delays. */
function _lineups(prices: number[], delays: _Delays[]): Participant[][] {
  const dollars = prices.at(-1);
  if (dollars === undefined) return [[]];
  const bidder = "BCD"[prices.length - 1]!;
  return _lineups(prices.slice(0, -1), delays).flatMap((others) =>
    delays.map((delaysMs) => [...others, { bidder, dollars, delaysMs }]),
  );
}

const _arrivalMs = ({ delaysMs }: Participant) => (delaysMs ? delaysMs[0] + delaysMs[1] : Infinity);
const _tiesIn = (all: Participant[]) => all.length - new Set(all.map(_arrivalMs)).size;

/** Auctions in which bids arrive together come last, because a hasty sale is hard to see in them. */
const _auctions = (timing: Timing, deltaMs: number, delays: _Delays[]) =>
  _prices
    .flatMap((prices) => _lineups(prices, delays))
    .toSorted((a, b) => _tiesIn(a) - _tiesIn(b))
    .map((all) => ({ timing, deltaMs, all }));

const _bounded = [50, 130].flatMap((deltaMs) =>
  _auctions(synchronous({ deltaMs }), deltaMs, [[10, 10], [deltaMs, deltaMs], null]),
);
_bounded.push({
  timing: synchronous({ deltaMs: 50 }),
  deltaMs: 50,
  all: [..."BCDEFGH"].map((bidder, i): Participant => ({
    bidder,
    dollars: 90 - 10 * i,
    delaysMs: [10, 10 + i],
  })),
});
const _unbounded = _auctions(asynchronous(), 50, [[10, 10], [10, 300], [400, 500], null]);

const _sellsOnce: _Rule = ([sale, again], all) => {
  if (!sale) {
    const bid = all.find(({ delaysMs }) => delaysMs !== null);
    return (
      bid && {
        says: `A has received ${bid.bidder}'s bid, but still has the lamp when the run ends.`,
        reason: "unsold",
      }
    );
  }
  if (again)
    return {
      says: `A sells its only lamp to ${sale.to}, and then again to ${again.to}.`,
      reason: "twice",
      atMs: again.atMs,
    };
  if (all.some((one) => one.bidder === sale.to && _arrivalMs(one) <= sale.atMs)) return undefined;
  return {
    says: `A sells the lamp to ${sale.to}, from which it has no bid.`,
    reason: "no bid",
    atMs: sale.atMs,
  };
};

const _sellsToBest: _Rule = ([sale], all) => {
  if (!sale) return undefined;
  const price = all.find(({ bidder }) => bidder === sale.to)!.dollars;
  const rival = all.find(({ dollars, delaysMs }) => delaysMs !== null && dollars > price);
  if (!rival) return undefined;
  const arrivalMs = _arrivalMs(rival);
  return {
    says: `A sells to ${sale.to} for $${price} after ${sale.atMs} ms, but ${rival.bidder}'s bid of $${rival.dollars} arrives after ${arrivalMs} ms.`,
    reason: arrivalMs > sale.atMs ? "hasty" : "overlooked",
    atMs: Math.max(arrivalMs, sale.atMs),
  };
};

const _sellsPromptly: _Rule = ([sale], all, deltaMs) => {
  const lastMs = Math.max(...all.map(_arrivalMs));
  if (!sale || sale.atMs <= Math.min(lastMs, 2 * deltaMs) + 5) return undefined;
  const { atMs } = sale;
  return lastMs === Infinity
    ? {
        says: `A waits ${atMs} ms for a crashed bidder, although δ is only ${deltaMs} ms.`,
        reason: "patient",
        atMs,
      }
    : { says: `A has all bids after ${lastMs} ms, but sells only after ${atMs} ms.`, reason: "idle", atMs };
};

/** `sellToBestSoFar` sets `isSold`, so this mark without a sale usually means that a handler has dropped its result. */
function _droppedSale(own: unknown, sales: readonly _Sale[]): _Flaw | undefined {
  if (sales.length > 0 || (own as { isSold?: unknown } | null)?.isSold !== true) return undefined;
  return {
    says: "A's state says isSold, but no handler has returned the sale, so A still has the lamp.",
    reason: "dropped",
  };
}

function _keepsRules(
  run: ReturnType<typeof holdAuction>,
  all: Participant[],
  deltaMs: number,
  rules: _Rule[],
) {
  const { own, sales } = run.end.nodes[0]!.state!;
  const hasBids = all.some(({ delaysMs }) => delaysMs !== null);
  for (const rule of rules) {
    const flaw = (hasBids && _droppedSale(own, sales)) || rule(sales, all, deltaMs);
    if (!flaw) continue;
    const { says, reason, atMs = Infinity } = flaw;
    const event = executionOf(run).events.findLastIndex(({ node, at }) => node === 0 && at <= 1000 * atMs);
    return fails(says, { reason, shows: run as Run, event });
  }
  return true;
}

/** Shows the first auction that breaks a rule. */
function _check(auctions: typeof _bounded, rules: _Rule[]) {
  for (const { timing, deltaMs, all } of auctions) {
    const run = holdAuction(auctioneer, timing, deltaMs, all);
    const outcome = run.exception ? run : _keepsRules(run, all, deltaMs, rules);
    if (outcome !== true) return outcome;
  }
  return true;
}

const _hold = (timing: Timing, deltaMs: number, all: Participant[], untilMs: number) =>
  holdAuction(auctioneer, timing, deltaMs, all, untilMs);

/** B always bids. The run is short, because an answer may look for bids every millisecond. */
function _pickAuction(pick: Picker, timing: Timing, deltaMs: number, slowestMs: number, rules: _Rule[]) {
  const pickDelay = () => pick.oneOf([slowestMs, pick.integer(1, slowestMs)]);
  const all = pick.list(1, 25, (place): Participant => ({
    bidder: String.fromCharCode(66 + place),
    dollars: pick.integer(1, 1_000_000),
    delaysMs: place === 0 || pick.oneOf([true, true, true, false]) ? [pickDelay(), pickDelay()] : null,
  }));
  return {
    args: [timing, deltaMs, all, 4 * slowestMs + 2_000] as const,
    story: `δ is ${deltaMs} ms, and a message takes up to ${slowestMs} ms.`,
    check: (run: ReturnType<typeof holdAuction>) =>
      run.exception
        ? fails("A handler throws an error.", { shows: run as Run })
        : _keepsRules(run, all, deltaMs, rules),
  };
}

function _pickBounded(pick: Picker) {
  const deltaMs = pick.integer(1, 5_000);
  const rules = [_sellsOnce, _sellsToBest, _sellsPromptly];
  return _pickAuction(pick, synchronous({ deltaMs }), deltaMs, deltaMs, rules);
}

const _pickUnbounded = (pick: Picker) =>
  _pickAuction(pick, asynchronous(), 50, pick.integer(100, 40_000), [_sellsOnce]);

judge(
  {
    "on a synchronous network, A sells once, to the highest bidder": () =>
      _check(_bounded, [_sellsOnce, _sellsToBest]),
    "on a synchronous network, A sells as soon as no other bid can come": () =>
      _check(_bounded, [_sellsOnce, _sellsPromptly]),
    "on an asynchronous network, A still sells exactly once": () => _check(_unbounded, [_sellsOnce]),
    "A sells to the highest bidder in time with other bidders, and with a δ of up to 5 seconds": () =>
      overInputs(_hold, _pickBounded, { count: 40 }),
    "A sells exactly once even if the bids are very late": () =>
      overInputs(_hold, _pickUnbounded, { count: 12 }),
  },
  { stopAtFailure: true },
);
