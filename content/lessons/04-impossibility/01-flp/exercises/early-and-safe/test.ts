import { agreement, type Bit, flp, termination } from "lightcone/checkers/impossibility";
import { fails, judge } from "lightcone/checkers/judge";
import { asynchronous, crash, crashStop, type Fault, simulate, systemModel } from "lightcone/simulation";

const _model = systemModel({ timing: asynchronous(), failures: crashStop({ f: 1 }) });

/** Whether all correct nodes decide in 20 executions with these inputs. */
const _allDecide = (inputs: readonly Bit[], faults: readonly Fault[] = []) => {
  for (let seed = 1; seed <= 20; seed++) {
    const run = simulate(vote(decide).protocol(inputs), { nodes: 3, model: _model, seed, faults });
    const { nodes } = run.worldAt(run.metrics.events - 1);
    const waiting = nodes.find(({ up, state }) => up && state!.decision === null);
    if (waiting)
      return fails(
        `The nodes propose ${inputs.join(", ")}. ${waiting.id} gets the vote of every running node, but never decides.`,
        {
          reason: "waits",
          shows: run,
        },
      );
  }
  return true;
};

judge({
  "flp finds nothing worse than an execution in which nodes wait forever": () => {
    const answer = flp(vote(decide));
    const isRash = decide([0]) !== null || decide([1]) !== null; // before it has received a vote
    return (
      answer.kind !== "refuted" ||
      answer.breaks === termination ||
      fails(`“${answer.breaks}” is violated.`, {
        reason: isRash && answer.breaks === agreement ? `${answer.breaks}, at once` : answer.breaks,
        shows: answer.run!,
      })
    );
  },

  "if no node crashes, all nodes decide": () => {
    const bits: readonly Bit[] = [0, 1];
    const all = bits.flatMap((a) => bits.flatMap((b) => bits.map((c) => [a, b, c])));
    return all.map((inputs) => _allDecide(inputs)).find((result) => result !== true) ?? true;
  },

  "if C has crashed before the start, and A and B propose the same value, both decide": () => {
    const faults = [crash("C", { inStep: 1, keeping: 0 })];
    const zeros = _allDecide([0, 0, 1], faults);
    return zeros === true ? _allDecide([1, 1, 0], faults) : zeros;
  },
});
