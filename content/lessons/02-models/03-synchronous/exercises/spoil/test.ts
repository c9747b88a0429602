import { fails, judge } from "lightcone/checkers/judge";
import { agreement, floodSetRounds, runPattern } from "lightcone/protocols/flood-set";

const _run = runPattern(
  floodSetRounds({ inputs: [0, 1, 1, 1, 1], f: 3, rounds: 3 }),
  ["A", "B", "C", "D", "E"],
  spoiling,
).drawn({
  view({ inner: { W, decision } }, { states, down }) {
    const allAgree =
      decision !== null &&
      Object.entries(states).every(([node, { inner }]) => down.includes(node) || inner.decision === decision);
    return {
      role: `knows ${W.join(", ")}`,
      decision: allAgree ? { value: decision, shouldBe: "different at one node" } : { decided: decision },
    };
  },
  narrate({ node, timer, before, state: { round, inner } }) {
    if (timer === null) return undefined;
    if (inner.decision !== null)
      return `${node} ends the last round knowing ${inner.W.join(" and ")}, and decides ${inner.decision}.`;
    return (
      inner.W.includes(0) && !before!.inner.W.includes(0) && `${node} learns of the 0 in round ${round - 1}.`
    );
  },
});

const _decisions = _run
  .worldAt(_run.metrics.events - 1)
  .nodes.flatMap(({ up, state }) => (up && state ? [state.inner.decision] : []));

/** Why all nodes agree: the 0 was lost, a round had no crash, or the 0 reached all of them. */
const _reason = () => {
  if (_decisions[0] !== 0) return "all decide 1";
  const isClean = [1, 2, 3].some((round) => !spoiling.some((crash) => crash.round === round));
  return isClean ? "all decide 0" : "all are told";
};

judge({
  "at most three nodes crash, and each of them only once": () => {
    const isTwice = new Set(spoiling.map(({ node }) => node)).size < spoiling.length;
    if (isTwice) return fails("A node that has crashed cannot crash again.", { reason: "twice" });
    return spoiling.length <= 3 || "There are more than three crashes.";
  },

  "two of the remaining nodes decide differently": () =>
    _run.violations.some(({ property }) => property === agreement) ||
    fails(`All the surviving nodes decide ${_decisions[0]}, but you were to make two of them disagree.`, {
      reason: _reason(),
      shows: _run,
    }),
});
