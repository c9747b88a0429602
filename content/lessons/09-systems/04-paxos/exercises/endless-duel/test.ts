import { fails, judge } from "lightcone/checkers/judge";
import { singleDecree } from "lightcone/protocols/paxos";
import { simulate } from "lightcone/simulation";

/** The protocol's default is also the starter's value. */
const _missing = duel.headStartMs === undefined ? ` Your duel has no headStartMs, so the test used 15.` : "";

const _run = simulate(
  singleDecree({
    values: { A: "x", B: "y" },
    headStartMs: duel.headStartMs,
    pause: { afterMs: duel.pauseMs },
  }),
  { nodes: 3, model: steady, until: { timeMs: 3000 } },
);

/** The number of ballots in which a node reached its second phase. */
const _secondPhases = (node: string) =>
  new Set(_run.viewOf(node).flatMap(({ state }) => (state && state.proposed !== null ? [state.ballot] : [])))
    .size;

/** Whether a majority accepted A's value in its first ballot. */
const _isUndisturbed = _run
  .viewOf("A")
  .some(({ state }) => state !== null && state.ballot === 1 && state.acceptedBy.length > 1);

judge({
  "no value is chosen within 3,000 ms": () => {
    const { nodes } = _run.worldAt(_run.metrics.events - 1);
    const winner = nodes.find(({ state }) => state!.chosen !== null)?.state!.chosen;
    if (winner === undefined) return true;
    return fails(`The duel ends: ${String(winner)} is chosen.${_missing}`, {
      reason: _isUndisturbed ? "at once" : "in the end",
    });
  },

  "both proposers reach their second phase at least twenty times": () =>
    ["A", "B"].every((node) => _secondPhases(node) >= 20) ||
    `A reaches it in ${_secondPhases("A")} of its ballots, and B in ${_secondPhases("B")}.${_missing}`,
});
