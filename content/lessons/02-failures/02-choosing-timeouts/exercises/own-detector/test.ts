import { fails, judge, privateSeed } from "lightcone/checkers/judge";
import {
  crash,
  crashStop,
  type Fault,
  isolate,
  lossy,
  type NodeId,
  partition,
  simulate,
  synchronous,
  systemModel,
} from "lightcone/simulation";

const _model = systemModel({
  timing: synchronous({ deltaMs: 20 }),
  links: lossy({ probability: 0 }),
  failures: crashStop({ f: 1 }),
});
const _clusters = [
  ["A", "B", "C"],
  ["A", "B", "C", "D"],
];
const _eachNode = _clusters.flatMap((nodes) => nodes.map((node) => ({ nodes, node })));
const _view = ({ suspected }: { suspected: readonly NodeId[] }) => ({
  role: suspected.length > 0 ? `suspects ${suspected.join(", ")}` : null,
});

/** False suspicions are excused from `cutAtMs` on. From `settledMs` on, every list must be exactly right. */
type _Case = { nodes: NodeId[]; faults: Fault[]; cutAtMs?: number; settledMs?: number };

function _problemIn({ nodes, faults, cutAtMs = Infinity, settledMs = 0 }: _Case, seed: number) {
  const [endMs, events] = [3500, 20_000];
  const runUntil = (timeMs: number) =>
    simulate(watchdog, { nodes, model: _model, faults, seed: privateSeed(seed), until: { timeMs, events } });
  const failure = (text: string, reason: string, atMs: number) =>
    fails(text, { reason, shows: runUntil(atMs + 1).drawn({ view: _view }) });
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
          return failure(`At ${atMs} ms, ${id} suspects ${other.id}, which is running.`, "accuracy", atMs);
        if (!isSuspected && !other.up && isSettled)
          return failure(
            `At ${atMs} ms, ${id} does not suspect the crashed node ${other.id}.`,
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

const _crashes = (atMs: number) =>
  _check(
    _eachNode.map(({ nodes, node }) => ({ nodes, faults: [crash(node, { atMs })], settledMs: atMs + 1000 })),
  );

judge(
  {
    "without faults, nobody is suspected and the traffic stays within the limit": () =>
      _check(_clusters.map((nodes) => ({ nodes, faults: [] }))),
    "a crashed node is suspected within 1,000 ms": () => _crashes(1210),
    "a node that crashes at the very start is suspected too": () => _crashes(0),
    "a broken link causes no suspicion": () =>
      _check(
        _eachNode.flatMap(({ nodes, node }) =>
          nodes
            .filter((other) => other > node)
            .map((other, i) => ({
              nodes,
              faults: [partition({ groups: [[node], [other]] }, { atMs: 450 * i })],
            })),
        ),
      ),
    "suspicions end after a node is reconnected": () =>
      _check(
        _eachNode.map(({ nodes, node }) => ({
          nodes,
          faults: [isolate(node, { atMs: 300, forMs: 1500 })],
          cutAtMs: 300,
          settledMs: 2800,
        })),
      ),
  },
  { stopAtFailure: true },
);
