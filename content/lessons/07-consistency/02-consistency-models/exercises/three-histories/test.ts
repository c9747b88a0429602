import { classify, type ConsistencyModel, historyOf, type Interval } from "lightcone/checkers";
import { fails, judge } from "lightcone/checkers/judge";

/** Whether two operations overlap. */
const _overlaps = (intervals: readonly Interval[]) =>
  intervals.some((one, i) =>
    intervals
      .slice(i + 1)
      .some(({ from, to }) => from <= (one.to ?? Infinity) && one.from <= (to ?? Infinity)),
  );

/** What it means that a history breaks the model that it should satisfy. */
const _objections = {
  sequential:
    "Your history isn't sequentially consistent: no order that keeps each client's steps in sequence explains what is read.",
  causal:
    "Your history isn't even causally consistent: for some client, no order that puts causes first explains what it reads.",
  "eventual convergence":
    "Your history isn't eventually consistent: after all writes, the last reads don't settle on one written value.",
};

/** The mistake in a history that should satisfy one model and not the other; true if there is none. */
const _between = (
  intervals: readonly Interval[],
  most: number,
  kept: keyof typeof _objections,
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
  if (good.kind !== "holds") return fails(_objections[kept], { reason: `not ${kept}`, shows });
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
