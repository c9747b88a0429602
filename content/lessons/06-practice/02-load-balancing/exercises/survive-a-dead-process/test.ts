import { fails, judge } from "lightcone/checkers/judge";
import { defineServices, type Service } from "lightcone/services";
import { crash, crashRecovery, restart, simulate } from "lightcone/simulation";

const _names = ["A", "B", "C"];

type _Outage = readonly [server: string, fromMs: number, toMs?: number];

/** A payment begins every 20 ms, but until `quietMs` there are only three in ten seconds. */
const _listStarts = (endMs: number, quietMs: number) =>
  Array.from({ length: endMs / 20 }, (_, i) => 20 * i).filter(
    (atMs) => atMs >= quietMs || atMs % 10_000 <= 40,
  );

/** The path of a payment has the time at which it begins. */
function _run(outages: readonly _Outage[], startsMs: readonly number[], workMs: number, status: number) {
  const server: Service =
    ({ report }) =>
    async ({ url }) => {
      report(({ payments = 0 }) => ({ payments: payments + 1 }), { lasting: true });
      await sleep(workMs);
      return new Response(`Paid ${new URL(url).pathname}`, { status });
    };
  const balancer: Service = async ({ report }) => {
    const forward = failover([..._names]);
    let ended: { atMs: number; path: string; outcome: string }[] = [];
    async function pay(path: string) {
      let outcome = "an error";
      try {
        outcome =
          (await (await forward(path)).text()) === `Paid ${path}` ? "the receipt" : "another response";
      } catch (error) {
        const isSlip =
          error instanceof ReferenceError || (error instanceof TypeError && error.message !== "fetch failed");
        if (isSlip) throw error;
        if (error === undefined || error === null) outcome = `“throw ${error}”`;
      }
      // Several payments can end in one event.
      ended = [...ended.filter(({ atMs }) => atMs === Date.now()), { atMs: Date.now(), path, outcome }];
      report({ ended });
    }
    for (const [i, atMs] of startsMs.entries()) {
      void pay(`/pay/${atMs}`);
      await sleep((startsMs[i + 1] ?? atMs) - atMs);
    }
  };
  const shop = defineServices(
    { balancer, A: server, B: server, C: server },
    {
      crashes: "process",
      startDate: "2025-01-15",
      picture: { label: ({ type }) => ({ Call: "payment", Answer: "receipt" })[type] },
      view: ({ payments = 0 }, { self }) => (self === "balancer" ? {} : { payments }),
    },
  );
  return simulate(shop, {
    nodes: ["balancer", ..._names],
    model: { ...dataCenter, failures: crashRecovery({ f: 3 }) },
    faults: outages.flatMap(([name, fromMs, toMs]) => [
      crash(name, { atMs: fromMs }),
      ...(toMs === undefined ? [] : [restart(name, { atMs: toMs })]),
    ]),
    until: { timeMs: startsMs.at(-1)! + 2020, events: 20_000 + startsMs.at(-1)! / 5 },
  });
}

/** A run with the fate of each payment. `event` is the last one that concerns it. */
function _play(outages: readonly _Outage[], endMs: number, { workMs = 100, quietMs = 0, status = 200 } = {}) {
  const startsMs = _listStarts(endMs, quietMs);
  const run = _run(outages, startsMs, workMs, status);
  const { envelopes, events } = run.trace;
  const payments = startsMs.map(() => ({
    refusedBy: [] as string[],
    reached: [] as string[],
    isAnswered: false,
    outcome: "nothing",
    event: 0,
  }));
  const paymentIn = (text = "") => payments[startsMs.indexOf(Number(/\/pay\/(\d+)/.exec(text)?.[1]))];
  for (const [row, message] of envelopes.message.entries()) {
    const { type, request, body } = message as { type: string; request?: string; body?: string };
    const payment = paymentIn(request ?? body);
    if (!payment) continue;
    const delivery = envelopes.deliveredBy.at(row);
    if (type === "Answer") payment.isAnswered = workMs < 500;
    else (delivery < 0 ? payment.refusedBy : payment.reached).push(run.names[envelopes.to.at(row)]!);
    payment.event = Math.max(delivery, envelopes.sentBy.at(row));
  }
  for (const [event, state] of events.state.entries())
    for (const { path, outcome } of (state as { ended?: { path: string; outcome: string }[] }).ended ?? []) {
      const payment = paymentIn(path)!;
      if (payment.outcome === "nothing") Object.assign(payment, { outcome, event });
    }
  return { run, payments };
}

type _Played = ReturnType<typeof _play>;

/** The rules for every payment in every run. */
function _flawIn({ run, payments }: _Played) {
  for (const { refusedBy, reached, isAnswered, outcome, event } of payments) {
    const flaw = (words: string, reason: string) =>
      fails(`A payment ${words}.`, { shows: run, event, reason });
    const untried = _names.find((name) => !refusedBy.includes(name));
    const expected = isAnswered ? "the receipt" : "an error";
    if (reached.length > 1)
      return flaw(
        `reaches ${reached[0]} and is then sent again, to ${reached[1]}, so the customer may pay twice`,
        "twice",
      );
    if (reached.length === 0 && untried)
      return flaw(
        `${refusedBy.length > 0 ? `is refused by ${[...new Set(refusedBy)].join(" and ")}` : "goes nowhere"}, and your balancer never offers it to ${untried}`,
        "untried",
      );
    if (new Set(refusedBy.slice(0, reached.length > 0 ? undefined : -1)).size === _names.length)
      return flaw("is refused by all three servers, and your balancer still offers it again", "again");
    if (outcome !== expected) return flaw(`gives its caller ${outcome} instead of ${expected}`, "outcome");
  }
  return null;
}

/** Counts the tries in the last three seconds, during which these servers are dead. */
function _avoids(dead: readonly string[], outages = dead.map((name): _Outage => [name, 0]), endMs = 3000) {
  const played = _play(outages, endMs);
  const { run } = played;
  const payments = played.payments.slice(-150);
  const triesAt = (name: string) => payments.filter(({ refusedBy }) => refusedBy.includes(name));
  const favorite = dead.find((name) => triesAt(name).length > 0.15 * payments.length);
  if (!favorite) return _flawIn(played);
  const tries = triesAt(favorite);
  const sentence = `${favorite} is dead, yet your balancer tries it for ${tries.length} of ${payments.length} payments. The limit is 15%.`;
  return _flawIn(played) ?? fails(sentence, { shows: run, event: tries.at(-1)!.event, reason: "too many" });
}

function _recovers(
  dead: readonly string[],
  toMs: number,
  { earlier, quietMs = 0 }: { earlier?: _Outage; quietMs?: number } = {},
) {
  const outages = dead.map((name): _Outage => [name, earlier?.[2] ?? 0, toMs]);
  const played = _play(earlier ? [earlier, ...outages] : outages, toMs + 6000, { quietMs });
  const late = played.payments.slice(-150);
  const countAt = (name: string) => late.filter(({ reached }) => reached.includes(name)).length;
  const starved = dead.find((name) => countAt(name) < 0.2 * late.length);
  if (!starved) return _flawIn(played);
  const sentence = `Three seconds after its restart, ${starved} gets only ${countAt(starved)} of ${late.length} payments. It should get at least 20%.`;
  return (
    _flawIn(played) ?? fails(sentence, { shows: played.run, event: late.at(-1)!.event, reason: "starved" })
  );
}

judge({
  "while one or two servers are dead, payments rarely try them, and find a running one": () =>
    _avoids(["B"]) ?? _avoids(["A", "C"]) ?? _avoids(["A", "B"]) ?? _avoids(["B", "C"]) ?? true,

  "the rules hold when servers die during payments and restart soon": () => {
    const outages = [0, 1, 2, 3, 4, 5].map((i): _Outage => [_names[i % 3]!, 210 + 300 * i, 310 + 300 * i]);
    return _flawIn(_play(outages, 2000)) ?? true;
  },

  "the rules hold when calls time out": () =>
    _flawIn(_play([["B", 0]], 200, { workMs: 700 })) ??
    _flawIn(_play([], 200, { workMs: 550 })) ??
    _flawIn(_play([], 200, { workMs: 450 })) ??
    true,

  "the rules hold when the last running server dies": () =>
    _flawIn(
      _play(
        [
          ["A", 0, 210],
          ["B", 0],
          ["C", 310],
          ["A", 610],
        ],
        800,
      ),
    ) ?? true,

  "the rules hold when servers return from outages of up to 20 minutes": () =>
    _recovers(["B"], 200) ??
    _recovers(["C"], 1500) ??
    _recovers(["C"], 1_200_200, { quietMs: 1_200_000 }) ??
    _recovers(["A"], 18_000) ??
    _recovers(_names, 1000) ??
    _recovers(["A"], 14_200, { earlier: ["C", 0, 14_000] }) ??
    true,
  "a server that dies a second time is rarely tried too": () =>
    _avoids(
      ["A"],
      [
        ["A", 0, 500],
        ["A", 4000],
      ],
      8000,
    ) ?? true,
  "a payment that a server answers with an error status goes to no other server": () => {
    const { run, payments } = _play([], 200, { status: 503 });
    const repeated = payments.find(({ reached }) => reached.length > 1);
    if (!repeated) return true;
    const { reached, event } = repeated;
    const sentence = `${reached[0]} answers a payment with the status 503, and your balancer sends it again, to ${reached[1]}. The customer may pay twice.`;
    return fails(sentence, { shows: run, event, reason: "error status" });
  },
});
