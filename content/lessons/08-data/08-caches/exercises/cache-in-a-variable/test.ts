import { fails, judge, overInputs } from "lightcone/checkers/judge";
import { defineServices } from "lightcone/services";
import {
  asynchronous,
  delay,
  executionOf,
  type Fault,
  type Run,
  scripted,
  simulate,
  systemModel,
} from "lightcone/simulation";

const _read = (client: string, atMs: number) => ({ client, atMs, at: "api", operation: { path: "/price" } });
const _write = (client: string, atMs: number, price: number) => ({
  client,
  atMs,
  at: "api",
  operation: { method: "PUT", path: "/price", body: price },
});
type _Script = (ReturnType<typeof _read> | ReturnType<typeof _write>)[];

const _run = (script: _Script, ...faults: Fault[]) =>
  simulate(defineServices({ api: priceApi, db: priceServer(10) }, { startDate: "2025-01-15" }), {
    nodes: ["api", "db"],
    model: systemModel({ ...shopNetwork, timing: asynchronous() }),
    workload: scripted(script, { patienceMs: 600_000 }),
    faults,
    until: { timeMs: Math.max(...script.map(({ atMs }) => atMs)) + 10_000 },
  }).drawn({
    narrate({ node, from, call, message, before, state }) {
      if (call?.outcome === "ok")
        return call.operation.method === "PUT"
          ? `${node}'s write is answered.`
          : `${node} is told that the price is ${JSON.stringify(call.result)}.`;
      if (node === "api") return from === "db" && "An answer from the database reaches the web server.";
      if (node !== "db" || message === null) return undefined;
      return state.price === before?.price
        ? `The database answers with ${state.price}.`
        : `The database changes the price to ${state.price}.`;
    },
  });

/** Reads that overlap a write may return any of the prices. Later ones must return the database's last price. */
function _isFresh(script: _Script, ...faults: Fault[]) {
  const run = _run(script, ...faults);
  const wrong = (reason: string, sentence: string, event?: number) =>
    fails(sentence, { reason, shows: run, event });
  const answers = run.history.filter(({ kind }) => kind === "ok");
  if (answers.length < script.length)
    return wrong(
      "unanswered",
      "The web server refuses a request or never answers it, although no message is lost.",
    );

  const written = script.flatMap(({ operation }) => ("body" in operation ? [operation.body] : []));
  const stored = run.worldAt(run.metrics.events - 1).nodes.find(({ id }) => id === "db")!.state!.price;
  if (!written.includes(stored))
    return wrong("unsaved", `The writes are answered, but the database says ${stored}.`);

  const isWrite = run.history.map(({ operation }) => Object(operation).method === "PUT");
  const lastWrite = isWrite.lastIndexOf(true);
  const eventOf = (client: string, at: number) => {
    const { events, nodes } = executionOf(run, { limit: Infinity });
    return events.findLastIndex((event) => event.at === at && nodes[event.node] === client);
  };
  for (const { id, client, operation, result, at } of answers) {
    if (Object(operation).method === "PUT") continue;
    if (![10, ...written].some((price) => price === result))
      return wrong(
        "no price",
        `${client} asks for the price and is told ${JSON.stringify(result)}, which was never the price.`,
        eventOf(client, at),
      );
    if (run.history.findIndex((event) => event.id === id) > lastWrite && result !== stored)
      return wrong(
        "stale",
        `After the last write is answered, ${client} still gets the old price of ${result}, although the database says ${stored}.`,
        eventOf(client, at),
      );
  }
  return true;
}

function _queriesIn(run: Run) {
  const { envelopes, messages } = executionOf(run, { limit: Infinity });
  const sent = envelopes.map(({ message }) => Object(messages[message]));
  return sent.filter(({ type, request }) => type === "Call" && request.startsWith("GET")).length;
}

const _firstFailure = (results: ReturnType<typeof _isFresh>[]) => results.find((one) => one !== true) ?? true;
const _slowAnswer = (nth: number, forMs: number) => delay("db", "api", { nth, forMs });

judge({
  "if no requests overlap, a read after a write returns the new price": () =>
    _isFresh([_read("Ann", 0), _write("Bob", 100, 12), _read("Ann", 200)]),

  "seven reads and a price change to 12 cause at most two database queries": () => {
    const reads = [0, 100, 1_000, 4_000, 4_200, 4_300, 8_000].map((atMs) => _read("Ann", atMs));
    const run = _run([...reads.slice(0, 4), _write("Bob", 4_100, 12), ...reads.slice(4)]);
    const queries = _queriesIn(run);
    return (
      queries <= 2 ||
      fails(`Seven reads and one write cause ${queries} database queries, but two are enough.`, {
        shows: run,
      })
    );
  },

  "a slow read that spans one write gets a valid price, and so does the read after it": () =>
    _firstFailure(
      [60, 200, 900].map((forMs) =>
        _isFresh([_read("Ann", 0), _write("Bob", 20, 12), _read("Cleo", forMs + 21)], _slowAnswer(1, forMs)),
      ),
    ),

  "prices are valid if a read starts after a single write, while an older query is under way": () =>
    _isFresh(
      [_read("Ann", 0), _write("Bob", 20, 12), _read("Cleo", 80), _read("Cleo", 221)],
      _slowAnswer(1, 200),
    ),

  "a read that overtakes a write gets a valid price, and so does the read after it": () =>
    _firstFailure(
      [10, 150].map((forMs) =>
        _isFresh(
          [_write("Bob", 0, 12), _read("Ann", 20), _read("Cleo", 300)],
          delay("api", "db", { nth: 1, forMs: 80 }),
          _slowAnswer(1, forMs),
        ),
      ),
    ),

  "two overlapping writes leave the database's price": () =>
    _firstFailure(
      [_slowAnswer(1, 100), delay("api", "db", { nth: 1, forMs: 100 })].map((fault) =>
        _isFresh([_write("Ann", 0, 11), _write("Bob", 20, 12), _read("Cleo", 70), _read("Cleo", 300)], fault),
      ),
    ),

  "a slow query may overlap several writes and reads": () =>
    _firstFailure(
      [
        [11, 12],
        [12, 10, 0],
        [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12],
      ].flatMap((prices) => {
        const writes = prices.map((price, i) => _write("Bob", 20 + 50 * i, price));
        return [[], [_read("Cleo", 700)]].map((between) =>
          _isFresh([_read("Ann", 0), ...writes, ...between, _read("Cleo", 2_000)], _slowAnswer(1, 800)),
        );
      }),
    ),
  "after a race, a repeated read causes no query, whatever the price is": () =>
    _firstFailure(
      [12, 10, 0].map((price) => {
        const script = [_read("Ann", 0), _write("Bob", 20, price), _read("Cleo", 500)];
        const before = _queriesIn(_run(script, _slowAnswer(1, 200)));
        const run = _run([...script, _read("Cleo", 9_000)], _slowAnswer(1, 200));
        return (
          _queriesIn(run) === before ||
          fails(
            `Bob sets the price to ${price}. Later, Cleo reads twice, and her second read still reaches the database instead of the cache.`,
            { shows: run },
          )
        );
      }),
    ),
  "prices are valid in generated runs with overlapping requests and slow messages": () =>
    overInputs(
      (script: _Script, faults: Fault[]) => _isFresh(script, ...faults),
      (pick) => {
        let atMs = 0;
        const script = pick.list(1, 8, (i) => {
          atMs += pick.oneOf([15, 45, 100]);
          return pick.oneOf([_read(`Reader ${i + 1}`, atMs), _write(`Writer ${i + 1}`, atMs, 12 + i)]);
        });
        const faults = script.flatMap((_, i) =>
          pick.oneOf([
            [],
            [_slowAnswer(i + 1, pick.integer(20, 300))],
            [delay("api", "db", { nth: i + 1, forMs: pick.integer(20, 300) })],
          ]),
        );
        return {
          args: [
            [
              ...script,
              _write("Bob", atMs + 15, 11),
              _read("Ann", atMs + pick.oneOf([30, 60, 150])),
              _read("Cleo", atMs + 5_000),
            ],
            faults,
          ],
          story: "Requests overlap, and some messages are slow.",
          check: (verdict) => verdict,
        };
      },
      { count: 50 },
    ),
  "the price stays cached, however long nobody writes": () =>
    overInputs(
      (atMs: number) => _run([_read("Ann", 0), _read("Ann", atMs)]),
      (pick) => {
        const seconds = pick.integer(1, 100_000);
        return {
          args: [1_000 * seconds],
          story: `Ann reads the price, and reads it again after ${seconds} s.`,
          check: (run) =>
            _queriesIn(run) <= 1 ||
            fails("Nobody has written, but both reads reach the database.", {
              reason: "expires",
              shows: run,
            }),
        };
      },
      { count: 20 },
    ),
  "an old answer of the database stays out of the cache, however late it is": () =>
    overInputs(
      (forMs: number, writes: number) => {
        const changes = Array.from({ length: writes }, (_, i) => _write("Bob", 20 + 50 * i, 11 + i));
        const lateMs = 50 * writes + forMs;
        return _isFresh([_read("Ann", 0), ...changes, _read("Cleo", lateMs + 21)], _slowAnswer(1, lateMs));
      },
      (pick) => ({
        args: [pick.integer(20, 130_000), pick.integer(1, 20)],
        story: "The database's first answer arrives after all writes.",
        check: (verdict) => verdict,
      }),
      { count: 16 },
    ),
});
