import { fails, judge } from "lightcone/checkers/judge";
import { defineServices, type Service } from "lightcone/services";
import {
  asynchronous,
  clog,
  constant,
  type Fault,
  links,
  pause,
  perfectClocks,
  simulate,
  systemModel,
} from "lightcone/simulation";

type _Facts = { served: number; failed: number; waiting: number };

const _gapMs = 125;
const _patienceMs = 1_500;
const _sample = 80;
const _sleep = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));
const _stockOf = (item: string) => `Item ${item} is in stock`;

const _database: Service = ({ report }) => {
  let waiting = 0;
  let lastQuery = Promise.resolve();
  return async (request) => {
    report({ waiting: ++waiting });
    lastQuery = lastQuery.then(() => _sleep(100));
    await lastQuery;
    report({ waiting: --waiting });
    return new Response(_stockOf(request.url.split("/").at(-1)!));
  };
};

/** Each customer asks for another item. The shop reports only those who come after `fromMs`. */
const _shopFrom =
  (fromMs: number, counted: number): Service =>
  ({ report }) => {
    const query = connect();
    const read = async (item: number) => (await query(item)).text();
    const count = { served: 0, failed: 0 };
    let customers = 0;
    setInterval(async () => {
      const item = ++customers;
      const answer = read(item).catch((error) => {
        if (error instanceof TypeError || error instanceof ReferenceError) throw error;
      });
      const place = item - fromMs / _gapMs;
      if (place < 1 || place > counted) return;
      const text = await Promise.race([answer, _sleep(_patienceMs)]);
      if (text === _stockOf(String(item))) count.served++;
      else count.failed++;
      report(count);
    }, _gapMs);
  };

function _run(fromMs: number, counted: number, faults: Fault[]) {
  const services = defineServices<_Facts>(
    { shop: _shopFrom(fromMs, counted), database: _database },
    { startDate: "2025-01-15" },
  );
  const run = simulate(services, {
    nodes: ["shop", "database"],
    model: systemModel({
      timing: asynchronous(),
      clocks: perfectClocks,
      links: links({ loss: 0, latency: constant({ ms: 10 }) }),
    }),
    faults,
    until: { timeMs: fromMs + (counted + 1) * _gapMs + _patienceMs, events: 100_000 },
  });
  const [shop, database] = run.worldAt(run.metrics.events - 1).nodes;
  return { served: shop!.state?.served ?? 0, waiting: database!.state?.waiting ?? 0 };
}

const _freeze = (atMs: number) => pause("database", { atMs, forMs: 2_000 });

/** The first query of every 25th customer is lost. */
const _losses = (fromMs: number, counted: number) =>
  Array.from({ length: Math.floor(counted / 25) }, (_, i) =>
    clog("shop", "database", { atMs: fromMs + 25 * (i + 1) * _gapMs - 60, forMs: 120 }),
  );

function _survivesLosses(fromMs: number, counted: number, earlier: Fault[]) {
  const losses = _losses(fromMs, counted);
  const { served } = _run(fromMs, counted, [...earlier, ...losses]);
  return (
    served === counted ||
    `${losses.length} queries are lost, and ${served} of ${counted} customers get the database's answer in time.`
  );
}

function _recovers(freezeAtMs: number, earlier: Fault[] = []) {
  const { served, waiting } = _run(freezeAtMs + 62_000, _sample, [...earlier, _freeze(freezeAtMs)]);
  const sentence = `A minute after the freeze, ${served} of ${_sample} customers are served, and the database's queue is ${waiting} long.`;
  const reason = waiting > 40 ? "grows" : waiting > 2 ? "slow" : "short queue";
  return served === _sample || fails(sentence, { reason });
}

judge(
  {
    "every customer is served for five minutes if one query in 25 is lost": () =>
      _survivesLosses(0, 2_400, []),
    "a minute after a freeze, every customer is served again": () => _recovers(5_000),
    "this also holds if the freeze comes after five quiet minutes": () => _recovers(300_000),
    "after the freeze, the shop still copes with lost queries": () =>
      _survivesLosses(67_000, 400, [_freeze(5_000)]),
    "the shop also recovers from a second freeze": () => _recovers(70_000, [_freeze(5_000)]),
  },
  { stopAtFailure: true },
);
