import { checkLinearizability, type Specification } from "lightcone/checkers";
import { fails, judge, overFaults, overSeeds } from "lightcone/checkers/judge";
import {
  asynchronous,
  clog,
  constant,
  delay,
  executionOf,
  type Fault,
  links,
  partition,
  perfectClocks,
  type Run,
  scripted,
  simulate,
  systemModel,
} from "lightcone/simulation";

const _model = systemModel({
  timing: asynchronous(),
  clocks: perfectClocks,
  links: links({ latency: constant({ ms: 5 }) }),
});
const _register: Specification<number, { f: "read" } | { f: "write"; value: number }> = {
  initial: 0,
  step: (value, operation) =>
    operation.f === "write" ? { state: operation.value } : { state: value, result: value },
};

const _write = (atMs: number, value: number) => ({
  client: "writer",
  at: "db",
  atMs,
  operation: { f: "write", value },
});
const _reads = (at: string, fromMs: number, count: number, everyMs: number) =>
  Array.from({ length: count }, (_, index) => ({
    client: "reader",
    at,
    atMs: fromMs + index * everyMs,
    operation: { f: "read" },
  }));
type _Script = Parameters<typeof scripted>[0];

const _setup = (script: _Script, faults: Fault[] = []) => ({
  nodes: ["db", "B", "C"],
  model: _model,
  faults,
  workload: scripted(script, { patienceMs: 600_000 }),
  until: { timeMs: Math.max(...script.map(({ atMs }) => atMs)) + 320 },
});

/** How long the nodes took for each request of a client, without the 10 ms to the node and back. */
const _waitsMs = ({ history }: Run, client: string) =>
  history
    .filter((event) => event.kind === "invoke" && event.client === client)
    .map(
      ({ id, at }) =>
        ((history.find((end) => end.kind === "ok" && end.id === id)?.at ?? Infinity) - at) / 1_000 - 10,
    );

/** The runs of a sweep have no trace, and nobody draws them. */
function _eventOfReply(run: Run, id: string) {
  if (!run.options.trace) return undefined;
  const { events, envelopes, messages } = executionOf(run, { limit: Infinity });
  return events.findIndex(({ envelope = -1 }) => {
    const message = Object(messages[envelopes[envelope]?.message ?? -1]);
    return message.type === "Reply" && message.id === id;
  });
}

/** A request that overlaps another one of its client counts as that of a further client, such as "reader 2". */
function _withoutOverlaps({ history }: Run) {
  const waiting = new Map<string, string>();
  return history.map((event) => {
    if (event.kind === "invoke") {
      const taken = new Set(waiting.values());
      let name = event.client;
      for (let number = 2; taken.has(name); number++) name = `${event.client} ${number}`;
      waiting.set(event.id, name);
    }
    const client = waiting.get(event.id)!;
    if (event.kind === "ok") waiting.delete(event.id);
    return { ...event, client };
  });
}

function _mistakeIn(run: Run) {
  const history = _withoutOverlaps(run);
  const verdict = checkLinearizability(_register, history);
  const failure = (sentence: string, reason: string) => fails(sentence, { reason, shows: run });
  const isLate = (client: string) => _waitsMs(run, client).some((ms) => ms > 300);
  if (verdict.kind === "illegal")
    return fails(`The history is not linearizable. ${verdict.evidence.why}`, {
      reason: "stale",
      shows: run,
      checked: { history, verdict },
      event: _eventOfReply(run, verdict.evidence.blocking.id),
    });
  if (isLate("writer"))
    return failure(
      "The database keeps the writer waiting for more than the 300 ms that a write may take.",
      "write",
    );
  if (run.options.faults.length === 0 && isLate("reader"))
    return failure(
      "The network is healthy, but a cache keeps the reader waiting for more than 300 ms.",
      "read",
    );
  return verdict.kind === "ok"
    ? null
    : failure("Too many requests overlap to check the history.", "undecided");
}

const _check = (script: _Script, faults?: Fault[]) =>
  _mistakeIn(simulate(leasedCache, _setup(script, faults))) ?? true;

function _slowLinks(seed: number) {
  let drawn = seed * 7_919;
  const below = (limit: number) => (drawn = (drawn * 48_271) % 2_147_483_647) % limit;
  const script = [
    ..._reads("B", below(40), 12, 35),
    ..._reads("C", below(120), 12, 30),
    _write(below(150), 1),
    _write(below(300), 2),
  ];
  const delays = [1, 2, 3].flatMap((nth) => [
    delay("db", "B", { nth, forMs: 1 + below(seed % 2 === 0 ? 80 : 400) }),
    delay("C", "db", { nth, forMs: 1 + below(40) }),
  ]);
  return _setup(script, delays);
}

function _mostlyHits(cache: string, value: number) {
  const run = simulate(leasedCache, _setup([_write(0, value), ..._reads(cache, 320, 60, 10)]));
  const hits = _waitsMs(run, "reader").filter((ms) => ms < 1).length;
  return (
    _mistakeIn(run) ??
    (hits >= 30 ||
      fails(
        `The value stays ${value}, but ${cache} answers ${hits} of 60 reads immediately. It must manage at least half.`,
        {
          reason: "misses",
          shows: run,
        },
      ))
  );
}

function _hasNoHerd(before: _Script, atMs: number) {
  const runs = [1, 20].map((count) =>
    simulate(leasedCache, _setup([...before, ..._reads("B", atMs, count, 0)])),
  );
  const [one, herd] = runs.map((run) => {
    const { envelopes, nodes } = executionOf(run);
    return envelopes.filter(({ to }) => nodes[to] === "db").length;
  });
  return (
    _mistakeIn(runs[1]!) ??
    (herd! <= one! ||
      fails(
        `With twenty simultaneous reads at B, the database gets ${herd} messages. It should get only ${one}, as with a single read.`,
        { reason: "herd", shows: runs[1]! },
      ))
  );
}

const _mistakeAfterCalm = (run: Run) =>
  _mistakeIn(run) ??
  (!_waitsMs(run, "reader").includes(Infinity) ||
    fails("A read still waits after the network has been healthy for 300 ms.", { reason: "stuck" }));

judge(
  {
    "a read returns 0, a write after it finishes in time, and a later read returns the new value": () =>
      _check([..._reads("B", 0, 2, 700), _write(350, 7)]),
    "a busy cache with the value 7 answers at least half of its reads immediately": () => _mostlyHits("B", 7),
    "twenty simultaneous reads at a new cache cost the database no more than one": () => _hasNoHerd([], 0),
    "on a healthy network, two writes finish while reads keep coming, and no read is stale": () =>
      _check([..._reads("B", 0, 30, 15), ..._reads("C", 50, 30, 15), _write(60, 1), _write(70, 2)]),
    "requests finish while writes keep coming": () =>
      _check([
        ..._reads("B", 0, 5, 100),
        ...[1, 2, 3, 4, 5, 6, 7, 8].map((value) => _write(50 * value, value)),
      ]),
    "a cache that is cut off neither blocks a write nor serves the old value after it": () =>
      _check(
        [..._reads("B", 0, 16, 25), _write(35, 1)],
        [
          partition({ from: ["db"], to: ["B"] }, { atMs: 30, forMs: 400 }),
          partition({ from: ["B"], to: ["db"] }, { atMs: 30, forMs: 400 }),
        ],
      ),
    "reads are answered after a message has arrived 390 ms late": () => {
      const run = simulate(
        leasedCache,
        _setup(_reads("B", 0, 2, 400), [delay("db", "B", { nth: 1, forMs: 390 })]),
      );
      const isStuck = _waitsMs(run, "reader").includes(Infinity);
      return (
        _mistakeIn(run) ??
        (!isStuck ||
          fails(
            "A message from the database to B is slow. The network has since been healthy for 300 ms, but a read is still waiting.",
            { reason: "stuck", shows: run },
          ))
      );
    },
    "with writes of 1 and 2, no read is stale if messages are slow": () =>
      overSeeds(leasedCache, _slowLinks(1), {
        count: 30,
        vary: _slowLinks,
        wrong: _mistakeIn,
        stopAtFailure: true,
      }),
    "the value 0 is cached like any other": () => _mostlyHits("C", 0),
    "twenty simultaneous reads cost no more than one after a write has emptied the cache": () =>
      _hasNoHerd([..._reads("B", 0, 1, 0), _write(350, 7)], 1_000),
    "all requests are correct and in time through long and repeated partitions": () =>
      overFaults({
        kinds: {
          "cut from db": ({ atMs, forMs }, pick) => clog("db", pick.oneOf(["B", "C"]), { atMs, forMs }),
          "cut to db": ({ atMs, forMs }, pick) => clog(pick.oneOf(["B", "C"]), "db", { atMs, forMs }),
        },
        withinMs: 1_200,
        longestMs: 3_000,
        run: ({ faults, calmAtMs }) =>
          simulate(
            leasedCache,
            _setup(
              [
                ...[5, 0, 0, 9, 10, 3, 5, 8, 2, 11, 1, 0].map((value, i) => _write(30 + 110 * i, value)),
                ..._reads("B", 0, 6, 250),
                ..._reads("C", 100, 6, 300),
                ..._reads("B", calmAtMs + 10, 1, 0),
              ],
              faults,
            ),
          ),
        check: _mistakeAfterCalm,
      }),
    "a read is answered after a partition of up to a minute": () =>
      overFaults({
        kinds: {
          "cut from db": ({ atMs, forMs }) => clog("db", "B", { atMs, forMs }),
          "cut to db": ({ atMs, forMs }) => clog("B", "db", { atMs, forMs }),
        },
        withinMs: 5,
        longestMs: 65_000,
        longestSeries: 1,
        count: 2,
        run: ({ faults, calmAtMs }) =>
          simulate(
            leasedCache,
            _setup([..._reads("B", 10, 1, 0), _write(400, 1), ..._reads("B", calmAtMs + 400, 1, 0)], faults),
          ),
        check: _mistakeAfterCalm,
      }),
  },
  { stopAtFailure: true },
);
