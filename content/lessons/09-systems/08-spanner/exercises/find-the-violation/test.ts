import { fails, judge } from "lightcone/checkers/judge";
import { externalConsistency, spanner, standardRules } from "lightcone/protocols/spanner";
import { sweep } from "lightcone/simulation";

const _hasty = spanner({}, { ...standardRules, isOver: () => true });

judge({
  "in at least one of 20 executions, a transaction gets an earlier timestamp than one that committed before it began":
    () => {
      if (!(hunt.latencyMs >= 0 && hunt.pauseMs >= 0))
        return fails("Set both `latencyMs` and `pauseMs` to numbers that are not negative.", {
          reason: "no number",
        });
      const { failed } = sweep(
        _hasty,
        {
          nodes: 2,
          model: world(4, hunt.latencyMs),
          workload: writes(10, hunt.pauseMs),
          until: { timeMs: 600 },
        },
        { from: 1, count: 20 },
      );
      // Two clocks can differ by 8 ms. Two messages and the pause lie between a commit and the next request.
      const isSlow = 2 * hunt.latencyMs >= 8;
      const isLate = hunt.pauseMs >= 8;
      return (
        failed[externalConsistency]!.hits > 0 ||
        fails("With your values, all timestamps still follow the order of real time.", {
          reason: isSlow && isLate ? "slow and late" : isSlow ? "slow" : isLate ? "late" : "together",
        })
      );
    },
});
