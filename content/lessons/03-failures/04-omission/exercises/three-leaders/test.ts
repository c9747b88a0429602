import { fails, judge } from "lightcone/checkers/judge";
import { clog, executionOf, simulate } from "lightcone/simulation";

const _run = simulate(heartbeats, {
  nodes: 3,
  model,
  until,
  faults: cutWires.map(([from, to]) => clog(from, to, { atMs: 150 })),
}).drawn({
  narrate({ node, timer, before, state }) {
    if (timer === null) return undefined;
    const choice = state.leader === node ? "leads" : `follows ${state.leader}`;
    return `${node} has heard from ${before!.heard.join(" and ") || "nobody"}, so it ${choice}.`;
  },
});

/** The last event in which a node decides not to lead. */
const _followsAt = executionOf(_run).events.findLastIndex(({ kind, node }, event) => {
  const { id, state } = _run.worldAt(event).nodes[node] ?? {};
  return kind === "timer" && state?.leader !== id;
});
const _leaders = _run.worldAt(_run.trace.length - 1).nodes.filter(({ id, state }) => state?.leader === id);

/** The leaders show which beats still arrive. A wire is backwards if it leads to a node that comes earlier in the alphabet. */
const _names = _leaders.map(({ id }) => id).join(" and ");
const _isBackwards = cutWires.length > 0 && cutWires.every(([from, to]) => from > to);

judge({
  "all three nodes lead": () =>
    _leaders.length === 3 ||
    fails(`All three nodes should lead, but with your cuts, nobody does except ${_names}.`, {
      reason: _isBackwards ? "backwards" : _names,
      shows: _run,
      event: _followsAt,
    }),
  "at most three wires are cut": () => cutWires.length <= 3 || `You have cut ${cutWires.length} wires.`,
});
