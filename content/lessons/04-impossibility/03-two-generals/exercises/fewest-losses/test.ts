import { fails, judge } from "lightcone/checkers/judge";
import { twoGenerals } from "lightcone/protocols/two-generals";
import { simulate } from "lightcone/simulation";

const _plan = twoGenerals({ letters: 4, messengers: 2, dawnMs: 100 });
const _run = simulate(_plan, { nodes: 2, model: quiet, seed: 1, faults: caught }).drawn({
  view({ heard, decision }, { self, states }) {
    const other = self === "A" ? "B" : "A";
    const decided = decision === "none yet" ? null : decision;
    const agrees = decided !== null && decided === states[other]!.decision;
    return {
      "last letter received": heard || null,
      "at dawn": agrees ? { value: decided, shouldBe: `different from ${other}` } : { decided },
    };
  },
  narrate({ node, received, timer, before, state }) {
    if (timer !== null) return `At dawn, ${node} ${state.decision === "attack" ? "attacks" : "stays home"}.`;
    return received !== null && state.heard > before!.heard && `${node} gets letter ${received.number}.`;
  },
});
const _attackers = _run
  .worldAt(_run.metrics.events - 1)
  .nodes.filter(({ state }) => state?.decision === "attack").length;

judge({
  "one general attacks alone": () => {
    if (_attackers === 1) return true;
    return _attackers === 2
      ? fails("All four letters get through, and both generals attack. You were to make one attack alone.", {
          reason: "Both attack.",
          shows: _run,
        })
      : fails("Both generals miss a letter, and stay home. You were to make one attack alone.", {
          reason: "Nobody attacks.",
          shows: _run,
        });
  },
  "you catch no more messengers than necessary": () =>
    caught.length <= 2 || `You have caught ${caught.length}. Fewer are enough.`,
});
