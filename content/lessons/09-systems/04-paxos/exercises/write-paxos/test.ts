import { explore } from "lightcone/checkers";
import { fails, judge, privateSeed } from "lightcone/checkers/judge";
import {
  asynchronous,
  constant,
  crash,
  crashStop,
  delay,
  draw,
  drop,
  type Effect,
  executionOf,
  type Fault,
  links,
  partition,
  perfectClocks,
  scripted,
  simulate,
  stream,
  systemModel,
  uniform,
} from "lightcone/simulation";

type _Case = {
  nodes: number;
  /** The node that each client asks first, and when. */
  asks: [at: string, atMs: number][];
  network?: Parameters<typeof links>[0];
  faults?: Fault[];
  seed?: number;
  values?: string[];
  /** Each client asks only once, and so may get no answer. */
  asksOnce?: boolean;
  /** The time at which the network works again, if that is after the first second. */
  calmAtMs?: number;
  story?: string;
};

/** A design with timers keeps trying throughout a long outage. */
const _mostEvents = (calmAtMs = 0) => (calmAtMs > 1_000 ? 30_000 : 5_000);

function _run(
  { nodes, asks, network, faults = [], seed = 1, values = [..."mxbtez"], asksOnce, calmAtMs }: _Case,
  timeMs: number,
) {
  const model = systemModel({
    timing: asynchronous(),
    failures: crashStop({ f: 2 }),
    clocks: perfectClocks,
    links: links({ latency: uniform({ betweenMs: [1, 10] }), loss: 0, ...network }),
  });
  const lines = asks.map(([at, atMs], n) => ({
    client: `c${n + 1}`,
    at,
    atMs,
    operation: { f: "propose", value: values[n] },
  }));
  const workload = scripted(lines, asksOnce ? { patienceMs: 10_000 } : { patienceMs: 200, retries: 50 });
  return simulate(consensus, {
    nodes,
    model,
    workload,
    faults,
    seed: privateSeed(seed),
    until: { timeMs, events: _mostEvents(calmAtMs) },
  });
}

function _failure(given: _Case) {
  const { calmAtMs = 1_000, asksOnce, story = "" } = given;
  const timeMs = asksOnce ? given.asks.at(-1)![1] + 100 : calmAtMs + 5_000;
  const run = _run(given, timeMs);
  const answers = run.history.filter(({ kind }) => kind === "ok");
  const said = ({ client, result }: (typeof answers)[number]) =>
    `${client} is told that ${result === "" ? "the empty string" : JSON.stringify(result)} was chosen`;
  for (const answer of answers) {
    const failure = (reason: string, says: string) => {
      const shows = _run(given, answer.at / 1_000 + 1);
      const { events, nodes } = executionOf(shows, { limit: Infinity });
      const event = events.findLastIndex(({ node, at }) => nodes[node] === answer.client && at === answer.at);
      return fails(`${story}Client ${says}`, { reason, shows, event });
    };
    const isProposed = run.history.some(
      ({ at, operation }) => at <= answer.at && (operation as { value: string }).value === answer.result,
    );
    if (!isProposed) return failure("invented", `${said(answer)}, but no client has proposed that.`);
    if (answer.result !== answers[0]!.result)
      return failure("two values", `${said(answers[0]!)}, but ${said(answer)}.`);
  }
  if (asksOnce || answers.length === given.asks.length) return null;
  const limit =
    run.metrics.events >= _mostEvents(calmAtMs)
      ? `${run.metrics.events} events`
      : `${timeMs / 1_000} seconds`;
  return fails(
    `${story}Every client should learn the chosen value, but after ${limit}, ${answers.length || "none"} of the ${given.asks.length} got an answer.`,
    {
      reason: "no answer",
      shows: run,
    },
  );
}

function _check(count: number, caseOf: (seed: number) => _Case) {
  for (let seed = 1; seed <= count; seed++) {
    const failure = _failure({ ...caseOf(seed), seed });
    if (failure) return failure;
  }
  return true;
}

const _inTurn = (nodes: string, gapMs: number): _Case["asks"] =>
  [...nodes].map((at, n) => [at, 1 + gapMs * n]);
const _split = (groups: string[], atMs: number, forMs: number) =>
  partition({ groups: groups.map((group) => [...group]) }, { atMs, forMs });

/** The nodes that can be reached in the first round trip of a ballot, and after it. The proposer comes first. */
type _Ballot = [first: string, later: string];

/** A request every 50 ms. A message takes 5 ms, so the second round trip starts 15 ms after a request is sent. */
function _inBallots(nodes: number, ballots: _Ballot[], duplication = 0) {
  const from = [..."ABCDE"].slice(0, nodes);
  const only = (reached: string, atMs: number, forMs: number) =>
    from
      .filter((node) => !reached.includes(node))
      .map((node) =>
        partition({ from: from.filter((other) => other !== node), to: [node] }, { atMs, forMs }),
      );
  return {
    nodes,
    asks: _inTurn(ballots.map(([first]) => first[0]).join(""), 50),
    asksOnce: true,
    network: { latency: constant({ ms: 5 }), duplication },
    faults: ballots.flatMap(([first, later], i) => [
      ...only(first, 50 * i, 14),
      ...only(later, 50 * i + 14, 36),
    ]),
    story: "Each ballot reaches only some of the nodes. ",
  };
}

/** Up to nine ballots fail at once, so that the next five have large numbers. */
function _unluckyBallots(seed: number): _Case {
  const chance = stream(privateSeed(seed), "ballots");
  let drawn = 0;
  const below = (limit: number) => Math.floor(limit * draw(chance, drawn++));
  const nodes = 3 + below(3);
  const majority = Math.floor(nodes / 2) + 1;
  const ballots = Array.from({ length: 5 }, (): _Ballot => {
    const left = [..."ABCDE"].slice(0, nodes);
    const first = Array.from({ length: majority }, () => left.splice(below(left.length), 1)).join("");
    return [first, first.slice(0, majority - below(2))];
  });
  const proposer = ballots[0]![0][0]!;
  const failed = Array.from({ length: seed > 60 ? below(10) : 0 }, (): _Ballot => [proposer, proposer]);
  return {
    ..._inBallots(nodes, [...failed, ...ballots], 0.3 * below(2)),
    values: ["m", "", ..."xbtezacdfghi"],
  };
}

type _Letter = { from: string; to: string; message: { type: string } };
/** `late` has the messages that may still arrive, and `told` the values that clients have heard. */
type _World = { states: Record<string, unknown>; late: _Letter[]; asked: number; told: unknown[] };
type _Step = [state: unknown, ...effects: Effect<_Letter["message"]>[]];
type _Event = { node: string; received?: _Letter; sent: _Letter[] };
type _Move = { label: string; state: _World; events: _Event[] };

const _cluster = ["A", "B", "C"];
const _values = ["m", "x", "b"];
const _handlers = Object(consensus);

function _contextOf(self: string, clock: number) {
  const peers = _cluster.filter((node) => node !== self);
  return {
    self,
    peers,
    neighbors: peers,
    cluster: _cluster,
    clock,
    interval: { earliest: clock, latest: clock },
  };
}

/** Runs a node's handlers within a move, and returns the messages that it sends. */
function _act({ state: world, events }: _Move, node: string, received?: _Letter) {
  const context = _contextOf(node, 50 * world.asked);
  const sent: _Letter[] = [];
  function run(handler: (...given: unknown[]) => _Step, ...given: unknown[]) {
    const [state, ...effects] = handler(world.states[node], ...given);
    world.states[node] = state;
    for (const effect of effects) {
      if (effect.type === "send") sent.push({ from: node, to: effect.to, message: effect.message });
      if (effect.type === "reply" && !world.told.includes(effect.result)) world.told.push(effect.result);
      if (effect.type === "choose") run(_handlers.onChoice[effect.choice], effect.values[0], context);
    }
    return effects;
  }
  events.push({ node, received, sent });
  if (received) {
    run(_handlers.onMessage[received.message.type], received.message, { ...context, from: received.from });
    return sent;
  }
  const client = `c${world.asked}`;
  const request = { id: `${client}-1`, operation: { f: "propose", value: _values[world.asked - 1] } };
  // Some designs leave the start of a ballot to a timer. All other timers are too slow to matter.
  const [, ...atStart]: _Step = _handlers.init(context);
  for (const effect of [...run(_handlers.onRequest, request, { ...context, client }), ...atStart])
    if (effect.type === "setTimer" && sent.length === 0)
      run(_handlers.onTimer[effect.timer], { ...context, key: effect.key });
  return sent;
}

const _deliver = (move: _Move, letters: _Letter[], reached: string[]) =>
  letters.filter(({ to }) => reached.includes(to)).flatMap((letter) => _act(move, letter.to, letter));

/**
 * A whole round trip is one move, which keeps the search small. The first round trip of a ballot reaches a majority.
 * Each message of its second one arrives at any later time, or never. The third ballot runs to its end.
 */
function _movesIn(world: _World): _Move[] {
  const start = (label: string, change: Partial<_World>): _Move => ({
    label,
    state: { ...world, states: { ...world.states }, told: [...world.told], ...change },
    events: [],
  });
  const arrivals = world.late.map((letter, i) => {
    const { from, to, message } = letter;
    const move = start(`${to} receives ${JSON.stringify(message)} from ${from}.`, {
      late: world.late.toSpliced(i, 1),
    });
    _deliver(move, _act(move, to, letter), [from]);
    return move;
  });
  const asked = world.asked + 1;
  // A third ballot can only contradict a client that has an answer.
  const proposers = [["A"], _cluster, world.told.length > 0 ? _cluster : []][world.asked] ?? [];
  const ballots = proposers.flatMap((node) =>
    _cluster
      .filter((other) => other !== node)
      .map((partner) => {
        const majority = [node, partner];
        const move = start(`Client c${asked} asks ${node}, which reaches ${partner}.`, { asked });
        let letters = _deliver(move, _deliver(move, _act(move, node), majority), [node]);
        if (asked < 3) return { ...move, state: { ...move.state, late: [...world.late, ...letters] } };
        for (let hop = 0; hop < 4; hop++) letters = _deliver(move, letters, majority);
        return { ...move, state: { ...move.state, states: {}, late: [] } };
      }),
  );
  return [...arrivals, ...ballots];
}

/** The same events as a run that can be drawn, 2 ms apart. */
function _caseOf(events: _Event[]): _Case {
  const faults = events
    .flatMap(({ sent }, sentAt) => sent.map((letter) => ({ letter, sentAt })))
    .map(({ letter, sentAt }, i, all) => {
      const { from, to } = letter;
      const nth = all
        .slice(0, i + 1)
        .filter((one) => one.letter.from === from && one.letter.to === to).length;
      const arrivesAt = events.findIndex(({ received }) => received === letter);
      return arrivesAt < 0
        ? drop(from, to, { nth })
        : delay(from, to, { nth, forMs: 2 * (arrivesAt - sentAt) });
    });
  return {
    nodes: 3,
    asks: events.flatMap(({ node, received }, i): _Case["asks"] => (received ? [] : [[node, 1 + 2 * i]])),
    asksOnce: true,
    network: { latency: constant({ ms: 1 }) },
    faults,
    values: _values,
    story: "Some messages are lost, and others arrive late. ",
  };
}

function _exploreBallots() {
  const states = Object.fromEntries(_cluster.map((node) => [node, _handlers.init(_contextOf(node, 0))[0]]));
  let world: _World = { states, late: [], asked: 0, told: [] };
  const { verdict } = explore<_World>(
    {
      initial: [world],
      next: (before) => _movesIn(before).map(({ label, state }) => ({ label, state })),
      always: { "all clients get the same value": ({ told }) => told.length <= 1 },
    },
    // About three times the solution's states. A larger design is not wrong, so it passes if these have no mistake.
    { limits: { states: 16_000 } },
  );
  if (verdict.kind !== "illegal") return true;
  const labels = verdict.counterexample.steps.slice(1).map(({ label }) => label);
  const events: _Event[] = [];
  for (const label of labels) {
    const move = _movesIn(world).find((one) => one.label === label)!;
    events.push(...move.events);
    world = move.state;
  }
  // In the drawn run, timers may prevent the mistake.
  const values = world.told.map((value) => JSON.stringify(value)).join(" and ");
  return (
    _failure(_caseOf(events)) ??
    fails(`${labels.join(" ")} Clients are told that ${values} were chosen.`, { reason: "two values" })
  );
}

judge(
  {
    "clients that ask one after another get the same proposed value": () =>
      _check(3, (n) => ({ nodes: 2 + n, asks: _inTurn("CAB", 150) })),

    "any minority may crash": () =>
      _check(6, (n) => ({
        nodes: n > 3 ? 5 : 3,
        asks: _inTurn("ABC", 150),
        faults: [...["A", "B", "C", "AB", "CD", "AE"][n - 1]!].map((node) => crash(node, { atMs: 0.5 })),
      })),

    "clients that ask at the same time get the same value": () =>
      _check(40, (n) => ({ nodes: 3, asks: _inTurn(n % 2 ? "AB" : "CBA", n % 8) })),

    "the sides of a partition agree, even if messages arrive twice": () =>
      _check(8, (n) => ({
        nodes: 4 + (n % 2),
        asks: _inTurn("AC", 60),
        network: { duplication: 0.6 },
        faults: [_split(["AB", n % 2 ? "CDE" : "CD"], 0, 300)],
      })),

    "a proposal that was interrupted doesn't replace the chosen value": () =>
      _check(90, (n) => ({
        nodes: 3,
        asks: _inTurn(n % 2 ? "ACA" : "ACB", 70),
        faults: [_split(["A", "BC"], 8 + (n % 15), 110), _split(["AB", "C"], 135, 200)],
      })),

    "clients agree although messages are lost, repeated and late": () =>
      _check(300, (n) => ({
        nodes: 3,
        asks: _inTurn(["ABCABC", "AACCBB", "CACACB"][n % 3]!, 5 + (n % 25)),
        network: {
          loss: 0.1 * (n % 2),
          duplication: 0.1,
          stragglers: { share: 0.35, betweenMs: [10, 70] },
          calmAtMs: 300,
        },
      })),

    "clients agree if only two of five nodes accept a ballot, and an answer arrives during a later one": () =>
      _check(4, (n) => {
        const given = _inBallots(5, [
          ["ABC", "AB"],
          ["ECD", "E"],
          ["ABC", "AC"],
          ["EBD", "EBD"],
        ]);
        const forMs = 95 + 5 * n;
        return {
          ...given,
          faults: [...given.faults, delay("B", "A", { nth: 2, forMs })],
          story: `${given.story}The second message from B to A takes ${forMs} ms. `,
        };
      }),
    "clients agree if many ballots each reach only some nodes, even with large ballot numbers or an empty value":
      () => _check(120, _unluckyBallots),
    "clients agree after a long outage in which nodes crash": () =>
      _check(6, (n) => ({
        nodes: 5,
        asks: _inTurn("AE", 70),
        faults: [
          _split(["AB", "CD", "E"], 5 * n, 3_000),
          crash("A", { atMs: 400 * n }),
          crash("D", { atMs: 3_020 }),
        ],
        calmAtMs: 3_100,
        story: `At ${5 * n} ms, the network splits into three parts for three seconds. A and D crash. `,
      })),
    "on three nodes, a third ballot keeps the chosen value, in whichever order the proposals of two ballots arrive":
      _exploreBallots,
  },
  { stopAtFailure: true },
);
