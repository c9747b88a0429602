import { fails, judge, privateSeed } from "lightcone/checkers/judge";
import {
  constant,
  crash,
  crashStop,
  executionOf,
  type Fault,
  isolate,
  links,
  lossy,
  mixture,
  type NodeId,
  partition,
  type Run,
  simulate,
  synchronous,
  systemModel,
} from "lightcone/simulation";

const _model = systemModel({
  timing: synchronous({ deltaMs: 20 }),
  links: lossy({ probability: 0 }),
  failures: crashStop({ f: 1 }),
});
/** Every message is either very fast or as slow as the task allows. */
const _erratic = systemModel({
  ..._model,
  links: links({
    loss: 0,
    latency: mixture([0.1, 20].map((ms) => ({ weight: 1, latency: constant({ ms }) }))),
  }),
});
const _clusters = [
  ["A", "B", "C"],
  ["A", "B", "C", "D"],
];
const _eachNode = _clusters.flatMap((nodes) => nodes.map((node) => ({ nodes, node })));
type _Watcher = { suspected: readonly NodeId[] };
const _view = ({ suspected }: _Watcher) => ({
  role: suspected.length > 0 ? `suspects ${suspected.join(", ")}` : "suspects nobody",
});

/** False suspicions are excused from `cutAtMs` on. From `settledMs` on, every list must be exactly right. */
type _Case = {
  nodes: NodeId[];
  faults: Fault[];
  story?: { fromMs: number; text: string };
  cutAtMs?: number;
  settledMs?: number;
  endMs?: number;
  model?: typeof _model;
};

/** The last of the first `limit` events in which a node begins to suspect another one, or hears from it. */
function _suspectsAt(run: Run, watcher: NodeId, suspect: NodeId, limit: number) {
  const { events, envelopes, states } = executionOf(run, { limit });
  return events.findLastIndex(({ node, envelope, before }) => {
    if (run.names[node] !== watcher) return false;
    if (envelope !== undefined && run.names[envelopes[envelope]!.from] === suspect) return true;
    return before === null || !(states[before] as _Watcher).suspected.includes(suspect);
  });
}

function _problemIn(
  {
    nodes,
    faults,
    story,
    cutAtMs = Infinity,
    settledMs = 0,
    endMs = Math.max(3500, settledMs + 700),
    model = _model,
  }: _Case,
  seed: number,
) {
  const events = Math.ceil(6 * endMs);
  const runUntil = (timeMs: number) =>
    simulate(watchdog, { nodes, model, faults, seed: privateSeed(seed), until: { timeMs, events } });
  function failure(text: string, reason: string, atMs: number, event?: number) {
    const shows = runUntil(atMs + 1).drawn({ view: _view });
    const says = story && story.fromMs <= atMs ? `${story.text} ${text}` : text;
    return fails(says, { reason, shows, event: event ?? shows.metrics.events - 1 });
  }

  const run = runUntil(endMs);
  if (run.metrics.sent > endMs || run.metrics.events >= events)
    return failure(
      "The nodes send more than 1,000 messages per second, or their timers fire without pause.",
      "busy",
      250,
    );

  let world = run.worldAt(0);
  for (let event = 1; event <= run.metrics.events; event++) {
    const next = event < run.metrics.events ? run.worldAt(event) : { ...world, timeMs: endMs };
    const isSettled = next.timeMs > settledMs;
    const atMs = Math.ceil(isSettled ? Math.max(world.timeMs, settledMs) : world.timeMs);
    for (const { id, up, state } of world.nodes) {
      if (!up || !state) continue;
      for (const other of world.nodes) {
        const isSuspected = state.suspected.includes(other.id);
        if (isSuspected && other.up && (isSettled || world.timeMs < cutAtMs))
          return failure(
            `At ${atMs} ms, ${id} suspects ${other.id}, which is alive and well.`,
            "accuracy",
            atMs,
            _suspectsAt(run, id, other.id, event),
          );
        if (!isSuspected && !other.up && isSettled)
          return failure(
            `At ${atMs} ms, ${id} doesn't suspect ${other.id}, although it has had 1,000 ms to notice the crash.`,
            "completeness",
            atMs,
          );
      }
    }
    world = next;
  }
  return null;
}

function _check(cases: _Case[]) {
  for (const [i, one] of cases.entries()) {
    const problem = _problemIn(one, i + 1);
    if (problem) return problem;
  }
  return true;
}

const _crash = (node: NodeId, atMs: number) => ({
  faults: [crash(node, { atMs })],
  story: { fromMs: atMs, text: `${node} crashes at ${Math.round(atMs)} ms.` },
});

const _brokenLink = (one: NodeId, other: NodeId, atMs: number) => ({
  faults: [partition({ groups: [[one], [other]] }, { atMs })],
  story: { fromMs: atMs, text: `Only the link between ${one} and ${other} is broken.` },
});

const _crashes = (atMs: number) =>
  _check(_eachNode.map(({ nodes, node }) => ({ nodes, ..._crash(node, atMs), settledMs: atMs + 1000 })));

const _trio = _clusters[0]!;

/** A crash is hardest to notice if the node has just sent something. */
function _crashesAfterSending(): _Case[] {
  const calm = simulate(watchdog, { nodes: _trio, model: _erratic, until: { timeMs: 2500 } });
  const { envelopes } = executionOf(calm, { limit: Infinity });
  return [1, 500, 1000, 1500].map((fromMs) => {
    const sent = envelopes.find(({ sentAt }) => sentAt >= 1000 * fromMs);
    const atMs = (sent ? sent.sentAt / 1000 : fromMs) + 1;
    return {
      nodes: _trio,
      model: _erratic,
      ..._crash(_trio[sent?.from ?? 0]!, atMs),
      settledMs: atMs + 1000,
    };
  });
}

const _cutOff = (nodes: NodeId[], node: NodeId, atMs: number, forMs: number): _Case => ({
  nodes,
  faults: [isolate(node, { atMs, forMs })],
  story: { fromMs: atMs, text: `${node} is cut off from ${atMs} to ${atMs + forMs} ms.` },
  cutAtMs: atMs,
  settledMs: atMs + forMs + 1000,
});

/** Runs last for ten minutes, unless the detector is so busy that this would take too long to simulate. */
function _longRuns(): _Case[] {
  const { metrics } = simulate(watchdog, {
    nodes: _trio,
    model: _model,
    until: { timeMs: 600_000, events: 10_000 },
  });
  const longMs = Math.max(13_000, Math.ceil(metrics.endedAt / 1000));
  return [
    _cutOff(_trio, "C", 1100, longMs),
    { nodes: _trio, ..._crash("A", 700), settledMs: 1700, endMs: longMs },
    { nodes: _trio, ..._crash("B", longMs), settledMs: longMs + 1000 },
    { nodes: _trio, ..._brokenLink("B", "C", 700), endMs: longMs },
  ];
}

judge(
  {
    "without faults, nobody is suspected and the traffic stays within the limit": () =>
      _check(_clusters.map((nodes) => ({ nodes, faults: [] }))),
    "a node that crashes at 1,210 ms is suspected within 1,000 ms": () => _crashes(1210),
    "a node that crashes at the very start is suspected too": () => _crashes(0),
    "a broken link causes no suspicion": () =>
      _check(
        _eachNode.flatMap(({ nodes, node }) =>
          nodes
            .filter((other) => other > node)
            .map((other, i) => ({
              nodes,
              ..._brokenLink(node, other, 450 * i),
            })),
        ),
      ),
    "suspicions end after a node is reconnected": () =>
      _check([
        ..._eachNode.map(({ nodes, node }) => _cutOff(nodes, node, 300, 1500)),
        _cutOff(_trio, "A", 0, 700),
        _cutOff(_trio, "C", 1050, 400),
        _cutOff(_trio, "B", 2100, 13_000),
      ]),
    "all this holds at the worst moments and with the worst delays": () =>
      _check([
        ..._crashesAfterSending(),
        { nodes: _trio, model: _erratic, ..._crash("C", 12_001), settledMs: 13_001 },
        {
          nodes: _trio,
          model: _erratic,
          ..._brokenLink("A", "C", 2100),
          settledMs: 12_000,
        },
      ]),
    "the rules still hold after a long time, and after a long outage": () => _check(_longRuns()),
  },
  { stopAtFailure: true },
);
