import { fails, judge, overFaults } from "lightcone/checkers/judge";
import { type Service } from "lightcone/services";
import { type Fault, pause, type Protocol, simulate } from "lightcone/simulation";

const _store: Service = ({ report }) => {
  let count = 0;
  let highest = 0;
  report({ count, highest });
  return async (request) => {
    const written = request.method === "PUT" ? await request.json() : null;
    if (!(tokenOf(request) >= highest)) return Response.json({ error: "old token" }, { status: 409 });
    highest = tokenOf(request);
    count = written ?? count;
    report({ count, highest });
    return Response.json(count);
  };
};

type _Run = ReturnType<typeof boxOffice>;

let _calm: _Run | undefined;

/** The task sets no deadline, so these runs last longer than those of the lesson. */
function _play(faults: Fault[], events = 1_000) {
  _calm ??= boxOffice(sellUntilSaved, _store, []);
  const { protocol, names, options } = _calm;
  return simulate(protocol as Protocol<unknown, { type: string }, string>, {
    nodes: names,
    model: options.model,
    faults,
    until: { timeMs: 86_400_000, events },
  }) as _Run;
}

const _worldsOf = (run: _Run) => Array.from({ length: run.metrics.events }, (_, event) => run.worldAt(event));

/** The events in which a worker hears that the store has refused it. */
const _refusalsOf = (worker: string, { names, trace: { envelopes } }: _Run) =>
  envelopes.message
    .flatMap((message, row) =>
      Object(message).status === 409 && names[envelopes.to.at(row)] === worker
        ? [envelopes.deliveredBy.at(row)]
        : [],
    )
    .filter((event) => event >= 0);

/** Both workers must report their sales, and the count must end at 2. */
function _hasSoldBoth(run: _Run, withinMs = Infinity) {
  const { nodes } = run.worldAt(run.metrics.events - 1);
  const stateOf = (node: string) => nodes.find(({ id }) => id === node)!.state!;
  const { count, highest } = stateOf("store");
  const wrong = (reason: string, sentence: string, event?: number) =>
    fails(sentence, { reason, shows: run, event });
  const firstWith = (fact: string, value: unknown) =>
    run.trace.events.state.findIndex((state) => Object(state)[fact] === value);

  if (highest > (stateOf("lock").issued ?? 0))
    return wrong(
      "token",
      `The store has seen token ${highest}, which the lock server never issued.`,
      firstWith("highest", highest),
    );
  const unfinished = ["Ann", "Bob"].find((worker) => stateOf(worker).sold !== true);
  if (unfinished) {
    const refusals = _refusalsOf(unfinished, run);
    const often = ["", "once", "twice"][refusals.length] ?? `${refusals.length} times`;
    const refused = often && ` is refused by the store ${often}, and`;
    return wrong(
      "unfinished",
      `${unfinished}${refused} still hasn't reported a sale when the run ends.`,
      refusals.at(-1),
    );
  }
  if (count !== 2)
    return wrong(
      "count",
      `Ann and Bob sell one ticket each, but the count ends up at ${JSON.stringify(count)}.`,
      firstWith("count", count),
    );
  if (withinMs === Infinity) return true;

  const done = _worldsOf(run).findIndex(
    (world) => world.nodes.filter(({ state }) => state?.sold).length >= 2,
  );
  const { timeMs } = run.worldAt(done);
  return (
    timeMs < withinMs ||
    wrong(
      "slow",
      `Nobody stalls, yet the two sales take ${timeMs} ms. They should be done in under ${withinMs} ms.`,
      done,
    )
  );
}

function _sellsBoth(faults: Fault[], withinMs = Infinity) {
  const run = _play(faults);
  return run.violations.length > 0 ? run : _hasSoldBoth(run, withinMs);
}

/** Each worker stalls when the store has just seen its token. The workers hold the lock in turns. */
const _stallsOn = (token: number, forMs: number) =>
  pause(token % 2 === 1 ? "Ann" : "Bob", {
    when: (nodes) => nodes.some(({ state }) => Object(state).highest === token),
    forMs,
  });

const _firstFailure = (stalls: Fault[]) =>
  stalls.map((stall) => _sellsBoth([stall])).find((result) => result !== true) ?? true;

judge({
  "without a stall, both sales are done within 300 ms": () => _sellsBoth([], 300),

  "a worker that stalls between its read and its write finishes its sale": () =>
    _firstFailure([100, 200, 300, 600, 3_600_000].map((forMs) => _stallsOn(1, forMs))),

  "a worker that stalls before its read finishes its sale": () =>
    _firstFailure([200, 250, 600].map((forMs) => pause("Ann", { atMs: 15, forMs }))),

  "both workers finish after many stalls in a row": () =>
    _sellsBoth(Array.from({ length: 24 }, (_, index) => _stallsOn(index + 1, 300))),

  "each worker sells once, wherever and however often the workers stall": () =>
    overFaults({
      kinds: {
        "Ann stalls": ({ atMs, forMs }) => pause("Ann", { atMs, forMs }),
        "Bob stalls": ({ atMs, forMs }) => pause("Bob", { atMs, forMs }),
        "a writer stalls": ({ forMs }) =>
          pause("Ann", { when: (nodes) => nodes.some(({ state }) => Object(state).count === 1), forMs }),
      },
      withinMs: 600,
      longestMs: 1_200,
      run: ({ faults }) => _play(faults),
      check: (run) =>
        run.violations.length > 0
          ? "A worker reports a sale that the count does not include."
          : _hasSoldBoth(run),
    }),

  "a worker that finishes after a refusal does not keep the other one waiting": () => {
    const run = _play([_stallsOn(1, 300), _stallsOn(2, 300)]);
    const outcome = _hasSoldBoth(run);
    if (outcome !== true) return outcome;
    const worlds = _worldsOf(run);
    const sale = worlds.find(({ nodes }) => nodes.some(({ state }) => state?.sold))!;
    const seller = sale.nodes.find(({ state }) => state?.sold)!.id;
    const later = worlds.findLast(({ timeMs }) => timeMs <= sale.timeMs + 50)!;
    return (
      later.nodes.find(({ id }) => id === "lock")!.state!.holder !== seller ||
      fails(`After a stall, ${seller} finishes the sale, but still holds the lock 50 ms later.`, {
        reason: "holds",
        shows: run,
        event: worlds.indexOf(later),
      })
    );
  },

  "both workers finish although each stalls more than a hundred times": () => {
    const stalls = Array.from({ length: 210 }, (_, index) => _stallsOn(index + 1, 300));
    const run = _play(stalls, 10_000);
    return run.violations.length > 0 ? run : _hasSoldBoth(run);
  },
});
