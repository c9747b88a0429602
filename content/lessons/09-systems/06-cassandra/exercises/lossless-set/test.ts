import { fails, judge } from "lightcone/checkers/judge";
import { addsIn } from "lightcone/protocols/cassandra";

const _executions = Array.from({ length: 10 }, (_, i) => addTogether(way, i + 1));

/** Why elements are missing, as far as the requests show. */
const _reasonFor = (missing: number, acknowledged: number, writes: string) => {
  if (missing === acknowledged) return "looked elsewhere";
  if (writes !== "cas") return "overwritten";
  return way.isIn(false) ? "refused" : "an old look";
};

judge({
  "no acknowledged element is missing at the end, in 10 executions": () => {
    for (const run of _executions) {
      const { acknowledged, lost } = addsIn(run.history);
      const { f } = way.write("an element", null);
      if (lost.length > 0)
        return fails(
          `Three clients add to the set at once. In the end, it lacks ${lost.length} of the ${acknowledged.length} elements that were acknowledged.`,
          {
            reason: _reasonFor(lost.length, acknowledged.length, f),
            shows: run,
          },
        );
    }
    return true;
  },

  "at least two thirds of the adds are acknowledged": () => {
    const count = _executions.reduce((sum, run) => sum + addsIn(run.history).acknowledged.length, 0);
    return (
      count >= 100 ||
      fails(`Only ${count} of 150 adds were acknowledged.`, { reason: way.write("an element", null).f })
    );
  },
});
