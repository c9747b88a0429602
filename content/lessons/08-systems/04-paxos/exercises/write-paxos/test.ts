import { fails, judge, privateSeed } from "lightcone/checkers/judge";
import {
  asynchronous,
  crash,
  crashStop,
  type Fault,
  links,
  partition,
  perfectClocks,
  scripted,
  simulate,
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
};

function _run({ nodes, asks, network, faults = [], seed = 1 }: _Case, timeMs: number) {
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
    operation: { f: "propose", value: "mxbtez"[n] },
  }));
  const workload = scripted(lines, { patienceMs: 200, retries: 50 });
  return simulate(consensus, {
    nodes,
    model,
    workload,
    faults,
    seed: privateSeed(seed),
    until: { timeMs, events: 5_000 },
  });
}

function _failure(given: _Case) {
  const run = _run(given, 6_000);
  const answers = run.history.filter(({ kind }) => kind === "ok");
  const said = ({ client, result }: (typeof answers)[number]) =>
    `${client} is told ${JSON.stringify(result)}`;
  for (const answer of answers) {
    const failure = (reason: string, says: string) =>
      fails(says, { reason, shows: _run(given, answer.at / 1_000 + 1) });
    const isProposed = run.history.some(
      ({ at, operation }) => at <= answer.at && (operation as { value: string }).value === answer.result,
    );
    if (!isProposed) return failure("invented", `${said(answer)}, which no client has proposed.`);
    if (answer.result !== answers[0]!.result)
      return failure("two values", `${said(answers[0]!)}, but ${said(answer)}.`);
  }
  if (answers.length === given.asks.length) return null;
  const limit = run.metrics.events >= 5_000 ? "5,000 events" : "six seconds";
  return fails(`After ${limit}, ${answers.length} of ${given.asks.length} clients have an answer.`, {
    reason: "no answer",
    shows: run,
  });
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
  },
  { stopAtFailure: true },
);
