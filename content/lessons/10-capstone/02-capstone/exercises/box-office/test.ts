import { fails, judge, overFaults, privateSeed } from "lightcone/checkers/judge";
import {
  asynchronous,
  clog,
  crash,
  crashStop,
  executionOf,
  type Fault,
  links,
  partition,
  type Run,
  scripted,
  simulate,
  systemModel,
  uniform,
} from "lightcone/simulation";

type _Customer = { at: string; atMs?: number; seat?: number };
type _Scene = { customers: _Customer[]; faults?: Fault[]; duplication?: number; untilMs?: number };

const _servers = ["A", "B", "C"];
const _names = ["Eva", "Finn", "Gus"];
const _nameOf = (place: number) => _names[place] ?? `Customer ${place + 1}`;
const _others = (server: string) => _servers.filter((other) => other !== server);
const _pairs = _servers.flatMap((one) => _servers.map((other) => [one, other] as const));
const _links = _pairs.filter(([one, other]) => one !== other);
const _cutOff = (server: string, atMs: number, forMs: number) =>
  partition({ groups: [[server], _others(server)] }, { atMs, forMs });

function _play({ customers, faults = [], duplication = 0, untilMs = 1_100 }: _Scene, seed: number) {
  const lines = customers.map(({ at, atMs = 10, seat = 7 }, i) => ({
    client: _nameOf(i),
    at,
    atMs,
    operation: { f: "buy", seat },
  }));
  const model = systemModel({
    timing: asynchronous(),
    failures: crashStop({ f: 1 }),
    links: links({ latency: uniform({ betweenMs: [1, 20] }), loss: 0, duplication }),
  });
  const workload = scripted(lines, { patienceMs: untilMs + 30_000 });
  return simulate(boxOffice, {
    nodes: _servers,
    model,
    workload,
    faults,
    seed,
    until: { timeMs: untilMs },
  }).drawn({
    label({ type, result }, { operation }) {
      if (operation === null) return undefined;
      if (type === "Request") return `Seat ${operation.seat}, please`;
      return type === "Reply" && result === true ? "It's yours" : undefined;
    },
  });
}

/** Gets each customer's answer, or undefined, and names what is wrong. */
type _FaultIn = (answers: unknown[]) => string | null;

function _verdictOn(run: Run, customers: _Customer[], faultIn: _FaultIn) {
  const answers = customers.map(
    (_, i) => run.history.find(({ kind, client }) => kind === "ok" && client === _nameOf(i))?.result,
  );
  const reason = faultIn(answers);
  if (reason === null) return true;
  const visits = customers.map(({ at, seat = 7 }, i) => ({ name: _nameOf(i), at, seat, answer: answers[i] }));
  const rivals = visits.filter((one) => visits.some((other) => other !== one && other.seat === one.seat));
  const got = (answer: unknown) => JSON.stringify(answer) ?? "no answer in time";
  if (reason === "unsold") {
    const { name, at, seat, answer } = visits.find((visit) => visit.answer !== true)!;
    return fails(`${name} asks ${at} for seat ${seat}, which is free, but gets ${got(answer)}.`, {
      reason,
      shows: run,
    });
  }
  const { seat } = rivals[0]!;
  if (reason === "undecided") {
    const told = rivals.map(({ name, answer }) => `${name} gets ${got(answer)}`).join(" and ");
    return fails(`Two customers want seat ${seat}. One should get true and the other false, but ${told}.`, {
      reason,
      shows: run,
    });
  }
  const [first, second] = run.history.filter(
    ({ kind, client, result }) =>
      kind === "ok" && result === true && rivals.some(({ name }) => name === client),
  );
  const { events, nodes } = executionOf(run, { limit: Infinity });
  const event = events.findLastIndex(({ node, at }) => nodes[node] === second!.client && at === second!.at);
  return fails(
    `The box office sells seat ${seat} to ${first!.client}, and then again to ${second!.client}.`,
    { reason, shows: run, event },
  );
}

function _check(scenes: _Scene[], faultIn: _FaultIn) {
  for (const [place, scene] of scenes.entries()) {
    const verdict = _verdictOn(_play(scene, privateSeed(place + 1)), scene.customers, faultIn);
    if (verdict !== true) return verdict;
  }
  return true;
}

const _allBuy = (answers: unknown[]) => (answers.every((answer) => answer === true) ? null : "unsold");
const _atMostOne = (answers: unknown[]) =>
  answers.filter((answer) => answer === true).length > 1 ? "twice" : null;
const _exactlyOne = (answers: unknown[]) =>
  _atMostOne(answers) ?? (answers.includes(true) && answers.includes(false) ? null : "undecided");

const _ownSeats = _pairs.map((pair) => ({ customers: pair.map((at, i) => ({ at, seat: i + 1 })) }));
const _races = [10, 15, 30, 500].flatMap((atMs) =>
  _pairs.map(([one, other]) => ({ customers: [{ at: one }, { at: other, atMs }], untilMs: atMs + 1_100 })),
);
const _everywhere = _servers.map((at) => ({ at }));
const _twice = (scene: _Scene) => ({ ...scene, duplication: 0.5 });

/** Eva buys seat 0, and others buy the next seats. After a pause, somebody asks B for hers. */
function _sellAgain(others: number, pauseMs: number) {
  const buyers = Array.from({ length: 1 + others }, (_, seat) => ({ at: "A", atMs: 10 + 25 * seat, seat }));
  const atMs = buyers.at(-1)!.atMs + pauseMs;
  return _check(
    [{ customers: [...buyers, { at: "B", atMs, seat: 0 }], untilMs: atMs + 1_100 }],
    (answers) => _allBuy(answers.slice(0, -1)) ?? _exactlyOne([answers[0], answers.at(-1)]),
  );
}

judge({
  "customers who want different seats all get them": () => _check(_ownSeats, _allBuy),

  "of two customers who want one seat, one gets true and the other false": () => _check(_races, _exactlyOne),

  "a seat is sold although one server has crashed, or one link is cut": () =>
    _check(
      _links.flatMap(([at, other]) => [
        { customers: [{ at }], faults: [crash(other, { atMs: 1 })] },
        { customers: [{ at }], faults: [partition({ groups: [[at], [other]] }, { atMs: 0 })] },
      ]),
      _allBuy,
    ),

  "no seat is sold twice, whichever links are cut": () =>
    _check(
      _links.flatMap(([one, other]) => [
        { customers: _everywhere },
        { customers: _everywhere, faults: [_cutOff(one, 0, 2_500)], untilMs: 3_500 },
        { customers: _everywhere, faults: [partition({ groups: [[one], [other]] }, { atMs: 0 })] },
        {
          customers: [{ at: one }, { at: other, atMs: 1_200 }],
          faults: [_cutOff(other, 0, 1_100), _cutOff(one, 1_100, 2_000)],
          untilMs: 2_500,
        },
      ]),
      _atMostOne,
    ),

  "a seat is sold when the links work again": () =>
    _check(
      _servers.flatMap((at) => [
        {
          customers: [
            { at, seat: 1 },
            { at, seat: 2 },
          ],
          faults: [_cutOff(at, 0, 1_500)],
          untilMs: 2_600,
        },
        {
          customers: [{ at }],
          faults: _others(at).map((other) => clog(other, at, { atMs: 0, forMs: 300 })),
          untilMs: 1_400,
        },
      ]),
      _allBuy,
    ),

  "a free seat is sold although messages arrive twice": () => _check(_ownSeats.map(_twice), _allBuy),

  "one of two customers wins although messages arrive twice": () => _check(_races.map(_twice), _exactlyOne),

  "a seat stays sold after another seat is sold": () =>
    _check(
      _servers.map((at) => ({
        customers: [{ at: "A" }, { at, atMs: 1_100, seat: 8 }, { at, atMs: 2_200 }],
        untilMs: 3_300,
      })),
      ([first, between, last]) => _allBuy([first, between]) ?? _exactlyOne([first, last]),
    ),

  "a dozen seats are sold, and the first stays sold for long": () =>
    _check(
      [
        {
          customers: [
            ...Array.from({ length: 12 }, (_, i) => ({ at: "A", atMs: 10 + 100 * i, seat: 11 - i })),
            { at: "B", atMs: 15_000, seat: 11 },
          ],
          untilMs: 16_100,
        },
      ],
      (answers) => _allBuy(answers.slice(0, -1)) ?? _exactlyOne([answers[0], answers.at(-1)]),
    ),
  "a seat is sold after a long cut, although a server has crashed meanwhile": () =>
    _check(
      _links.map(([at, other]) =>
        _twice({
          customers: [{ at }],
          faults: [_cutOff(at, 0, 12_000), crash(other, { atMs: 500 })],
          untilMs: 13_100,
        }),
      ),
      _allBuy,
    ),
  "the rules hold if links fail again and again, and messages arrive twice": () => {
    const customers = [{ at: "B", seat: 1 }, ..._everywhere, { at: "C", atMs: 700 }];
    return overFaults({
      kinds: {
        "cut link": ({ atMs, forMs }, pick) => clog(...pick.oneOf(_links), { atMs, forMs }),
        "cut-off server": ({ atMs, forMs }, pick) => _cutOff(pick.oneOf(_servers), atMs, forMs),
      },
      withinMs: 800,
      longestMs: 2_000,
      count: 16,
      run: ({ faults, seed, calmAtMs }) =>
        _play(_twice({ customers, faults, untilMs: calmAtMs + 1_100 }), seed),
      check: (run) =>
        _verdictOn(run, customers, ([alone, ...rivals]) => _atMostOne(rivals) ?? _allBuy([alone])),
    });
  },
  "a seat stays sold after 120 other sales": () => _sellAgain(120, 2_000),
  "a seat stays sold for five minutes": () => _sellAgain(0, 310_000),
  "a seat is sold after a cut of two minutes": () =>
    _check([{ customers: [{ at: "A" }], faults: [_cutOff("A", 0, 130_000)], untilMs: 131_100 }], _allBuy),
  "forty customers who wait behind a cut all get their seats": () => {
    const customers = Array.from({ length: 40 }, (_, seat) => ({ at: "B", seat }));
    return _check([{ customers, faults: [_cutOff("B", 0, 500)], untilMs: 1_600 }], _allBuy);
  },
});
