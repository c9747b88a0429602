import { fails, judge } from "lightcone/checkers/judge";
import { conspirator, dolevStrong } from "lightcone/protocols/dolev-strong";
import { simulate } from "lightcone/simulation";

const _play = (phases: number) => {
  const options = { f: 2, value: 1, phases };
  const byzantine = { A: conspirator(options, plot, ["A", "B"]), B: conspirator(options, [], ["B"]) };
  return simulate(dolevStrong(options), { nodes: 4, model: withSignatures(2), byzantine }).drawn({
    view({ inner }, { self, states }) {
      if (self in byzantine) return { role: "traitor" };
      const { extracted, decision } = inner;
      const other = self === "C" ? "D" : "C";
      const agrees = decision !== null && decision === states[other]!.inner.decision;
      return {
        "accepted values": extracted,
        decision: agrees ? { value: decision, shouldBe: `different from ${other}'s` } : { decided: decision },
      };
    },
    narrate({ node, timer, state }) {
      if (timer === null || node in byzantine) return undefined;
      const { extracted, decision } = state.inner;
      return `After phase ${state.round - 1}, ${node} has accepted ${_learned(extracted)}${decision === null ? "" : `, so it decides ${decision}`}.`;
    },
  });
};

const _loyal = (run: ReturnType<typeof _play>) =>
  run
    .worldAt(run.trace.length - 1)
    .nodes.filter(({ id }) => id === "C" || id === "D")
    .map(({ state }) => state!.inner);

/** The next question for the reader depends on the values that C and D know. */
const _reason = (c: readonly number[], d: readonly number[]) => {
  if (plot.some(({ phase }) => phase > 2)) return "a whisper comes too late";
  if (c.length !== d.length) return "both decide 0"; // a node with no value or two values decides 0
  if (c.length === 0) return "neither knows a value";
  return c.length === 2 ? "both know two values" : "both know one value";
};
const _learned = (values: readonly number[]) => (values.length === 0 ? "nothing" : values.join(" and "));

judge({
  "after two phases, C and D decide differently": () => {
    const run = _play(2);
    const [c, d] = _loyal(run);
    const says = `C and D both decide ${c!.decision}, but you were to make them disagree. C has accepted ${_learned(c!.extracted)}, and D has accepted ${_learned(d!.extracted)}.`;
    return (
      c!.decision !== d!.decision || fails(says, { reason: _reason(c!.extracted, d!.extracted), shows: run })
    );
  },
  "after three phases, C and D agree despite the same plot": () => {
    const [c, d] = _loyal(_play(3));
    return c!.decision === d!.decision || `C decides ${c!.decision}, and D decides ${d!.decision}.`;
  },
});
