import { fails, judge, overInputs } from "lightcone/checkers/judge";

const _old = { from: "A", accepted: { ballot: 1, value: "x" } };
const _young = { from: "C", accepted: { ballot: 2, value: "y" } };
const _nothing = { from: "B", accepted: null };

judge({
  "if no node reports a value, the proposer proposes its own": () =>
    choose([_nothing, { ..._nothing, from: "C" }], "z") === "z" ||
    "Two nodes report nothing, and your function does not return its own value, z.",

  "if only x is reported, the proposer proposes x": () =>
    choose([_old, _nothing], "z") === "x" ||
    fails(
      "A node reports that it has accepted x, and perhaps a majority has, too. Your function does not return x.",
      {
        reason: choose([_old, { ..._old, from: "B" }], "z") === "x" ? "only from all" : "never",
      },
    ),

  "the order of the reports does not matter": () =>
    choose([_old, _young], "z") === choose([_young, _old], "z") ||
    "The reports of x in ballot 1 and y in ballot 2 lead to different values in the two orders.",

  "if one node reports x and one reports y, the higher ballot wins": () => {
    for (const [x, y] of [
      [9, 10],
      [3, 2],
    ] as const) {
      const chosen = choose(
        [
          { from: "A", accepted: { ballot: x, value: "x" } },
          { from: "C", accepted: { ballot: y, value: "y" } },
        ],
        "z",
      );
      if (chosen !== (x > y ? "x" : "y"))
        return `A reports x in ballot ${x}, and C reports y in ballot ${y}. Your function returns ${chosen}.`;
    }
    return true;
  },

  "no order of events leads to two values, among the first 100,000 states": () => {
    const { verdict } = inEveryOrder(choose);
    return (
      verdict.kind !== "illegal" ||
      fails("Nodes learn two different values.", { reason: verdict.counterexample.property })
    );
  },

  "the choice is right for any number of promises, and any values": () =>
    overInputs(choose, (pick) => {
      const values = pick.shuffled(["x", 0, ""]);
      const last = { ballot: pick.integer(2, 1_000_000), value: pick.oneOf(values) };
      const others = pick.list(1, 11, () => {
        const ballot = pick.integer(1, last.ballot - 1);
        return pick.oneOf([null, { ballot, value: values[ballot % 3]! }]);
      });
      const promises = pick
        .shuffled([...pick.list(1, 3, () => last), ...others])
        .map((accepted, i) => ({ from: "ABCDEFGHIJKLMN"[i]!, accepted }));
      return { args: [promises, pick.oneOf(["z", ...values])], expected: last.value };
    }),
});
