import { classify, type ConsistencyModel, historyOf, type Interval } from "@lightcone/checkers";
import { fails, judge } from "@lightcone/checkers/judge";

/** Whether two operations overlap. */
const _overlaps = (intervals: readonly Interval[]) =>
  intervals.some((one, i) =>
    intervals
      .slice(i + 1)
      .some(({ from, to }) => from <= (one.to ?? Infinity) && one.from <= (to ?? Infinity)),
  );

/** The mistake in a history that should satisfy one model and not the other; true if there is none. */
const _between = (
  intervals: readonly Interval[],
  most: number,
  kept: ConsistencyModel,
  broken: ConsistencyModel,
) => {
  if (intervals.length > most)
    return fails(`Your history has ${intervals.length} operations, which is more than the task allows.`, {
      reason: "too long",
    });
  const shows = historyOf(intervals);
  const findings = classify(shows);
  const of = (wanted: ConsistencyModel) => findings.find(({ model }) => model === wanted)!.finding;
  const [good, bad] = [of(kept), of(broken)];
  const unknown = [good, bad].find(({ kind }) => kind === "unknown");
  if (unknown?.kind === "unknown")
    return fails(`The checker cannot judge it: ${unknown.why}.`, { reason: "unknown", shows });
  if (good.kind !== "holds")
    return fails(`“${kept}” ${good.kind}: ${good.why}`, { reason: `not ${kept}`, shows });
  const reason = broken === "linearizable" && !_overlaps(intervals) ? "nobody is late" : `still ${broken}`;
  return (
    bad.kind === "fails" ||
    fails(`Your history still satisfies “${broken}”, the model that it's supposed to break.`, {
      reason,
      shows,
    })
  );
};

judge({
  "late is sequentially consistent and not linearizable": () =>
    _between(late, 2, "sequential", "linearizable"),
  "twoOrders is causally consistent and not sequentially consistent": () =>
    _between(twoOrders, 6, "causal", "sequential"),
  "forgetful is eventually consistent, and a client misses its own write": () =>
    _between(forgetful, 3, "eventual convergence", "read your writes"),
});
