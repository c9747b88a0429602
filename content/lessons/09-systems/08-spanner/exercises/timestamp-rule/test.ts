import { judge, overInputs } from "lightcone/checkers/judge";
import { spanner, standardRules, transactions } from "lightcone/protocols/spanner";
import { simulate } from "lightcone/simulation";

judge({
  "the timestamp is not earlier than the latest time at which the request arrived": () =>
    assign(10, 5, []) >= 10 || "The request may have arrived at 10, but its timestamp is earlier.",
  "without other participants, it is greater than all earlier timestamps of this leader": () =>
    assign(10, 10, []) > 10.0009 ||
    "The last timestamp of this leader was 10, so the next one must be at least 10.001.",
  "it is not earlier than the prepare timestamps 8 and 12": () =>
    assign(10, 5, [8, 12]) >= 12 ||
    "A participant has sent the prepare timestamp 12, but the commit is earlier.",
  "it is not later than necessary": () => {
    for (const [lastMs, preparedMs, enoughMs] of [
      [5, [8, 12], 12],
      [5, [], 10],
      [12, [], 12.001],
    ] as const) {
      const timestamp = assign(10, lastMs, preparedMs);
      if (!(timestamp < enoughMs + 0.0005))
        return `assign(10, ${lastMs}, [${preparedMs.join(", ")}]) returns ${timestamp}, but ${enoughMs} is late enough.`;
    }
    return true;
  },
  "transfers commit with this rule, and no client waits for long": () => {
    const { history, violations } = simulate(spanner({}, { ...standardRules, assign }), {
      nodes: 2,
      model: world(4),
      workload: transactions({
        clients: 1,
        operations: 10,
        mix: [{ f: "transaction", adds: { x: -1, y: 1 } }],
        patienceMs: 40,
      }),
      until: { timeMs: 600 },
    });
    const done = history.filter(({ kind }) => kind === "ok").length;
    return (
      (done === 10 && violations.length === 0) ||
      `Only ${done} of 10 transfers are complete, or their order is wrong.`
    );
  },
  "the timestamp is right for any times and any number of participants": () =>
    overInputs(assign, (pick) => {
      // The input is built from the result, in microseconds: at least one condition leaves no slack.
      const result = 1_000 * pick.integer(1, 100_000) + pick.integer(0, 999);
      const slacks = pick.shuffled([0, ...pick.list(1, 12, () => pick.integer(0, result - 1))]);
      const [latestMs, lastMs, ...preparedMs] = slacks.map(
        (slack, i) => (result - slack - Number(i === 1)) / 1_000,
      );
      return {
        args: [latestMs!, lastMs!, preparedMs],
        check: (ms) =>
          Math.round(1_000 * ms) === result ||
          `The smallest timestamp that satisfies all three conditions is ${result / 1_000}.`,
      };
    }),
});
