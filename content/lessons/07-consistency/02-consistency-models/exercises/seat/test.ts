import { checkLinearizability, historyOf } from "lightcone/checkers";
import { fails, judge, overInputs, type Picker } from "lightcone/checkers/judge";
import { draw, type HistoryEvent, stream } from "lightcone/simulation";

/** A shop with one seat and three customers who act at random. `lies` is the share of its answers that are wrong. */
const _shop = (seed: number, lies: number): readonly HistoryEvent[] => {
  const chance = stream(seed, "the shop");
  let drawn = 0;
  const pick = (count: number) => Math.floor(count * draw(chance, drawn++));
  let holder: string | null = null;
  return historyOf(
    Array.from({ length: 8 }, (_, i) => {
      const [who, f] = [["Ann", "Ben", "Cem"][i % 3]!, ["reserve", "reserve", "cancel"][pick(3)]!];
      const succeeds = f === "reserve" ? holder === null : holder === who;
      if (succeeds) holder = f === "reserve" ? who : null;
      const [early, late] = [pick(9), pick(9)];
      const isLie = draw(chance, drawn++) < lies;
      return {
        client: who,
        operation: { f, who },
        result: succeeds !== isLie,
        from: 10 * i - early,
        to: 10 * i + 1 + late,
      };
    }),
  );
};

const _seeds = Array.from({ length: 200 }, (_, i) => i + 1);
const _accepts = (history: readonly HistoryEvent[]) => checkLinearizability(seat, history).kind === "ok";
const _one = (f: string, who: string, result: boolean, at: number) => ({
  client: who,
  operation: { f, who },
  result,
  from: at,
  to: at + 5,
});

/** Short histories of a correct shop. */
const _honest = {
  free: [_one("reserve", "Ann", true, 0)],
  taken: [_one("reserve", "Ann", true, 0), _one("reserve", "Ben", false, 10)],
  "already theirs": [_one("reserve", "Ann", true, 0), _one("reserve", "Ann", false, 10)],
  "not theirs": [_one("reserve", "Ann", true, 0), _one("cancel", "Ben", false, 10)],
  "still taken": [
    _one("reserve", "Ann", true, 0),
    _one("cancel", "Ben", false, 10),
    _one("reserve", "Cem", false, 20),
  ],
  "free again": [
    _one("reserve", "Ann", true, 0),
    _one("cancel", "Ann", true, 10),
    _one("reserve", "Ben", true, 20),
  ],
  "nothing to cancel": [_one("cancel", "Ann", false, 0), _one("reserve", "Ben", true, 10)],
};

/** Whether the specification accepts every answer to Ben while Ann has the seat. */
const _isSilent = (f: string) =>
  [true, false].every((result) =>
    _accepts(historyOf([_one("reserve", "Ann", true, 0), _one(f, "Ben", result, 10)])),
  );

/** One booking after another. The last answer may be wrong. */
function _anyHistory(pick: Picker) {
  const names = pick
    .shuffled(["Ann", "Anna", "ann", "Ann Lee", "Joanna", "Ben"])
    .slice(0, pick.integer(2, 6));
  let holder: string | null = null;
  const steps = pick.list(1, 120, (i) => {
    const who = pick.oneOf(names);
    const f = pick.oneOf(["reserve", "cancel"]);
    const succeeds = f === "reserve" ? holder === null : holder === who;
    if (succeeds) holder = f === "reserve" ? who : null;
    return _one(f, who, succeeds, 10 * i);
  });
  const isLie = pick.oneOf([false, true]);
  if (isLie) steps.at(-1)!.result = !steps.at(-1)!.result;
  const shows = historyOf(steps);
  const says = isLie
    ? "Your specification accepts this, although the last answer is wrong."
    : "Your specification rejects this, although every answer is right.";
  return {
    args: [shows] as const,
    story: steps
      .map(({ operation: { f, who }, result }) => `${who} calls ${f}, and gets ${result}.`)
      .join(" "),
    check: (isAccepted: boolean) =>
      isAccepted !== isLie || fails(says, { reason: isLie ? "accepts a lie" : "rejects the truth", shows }),
  };
}

judge({
  "the checker accepts 200 histories of a correct shop": () => {
    const accused = _seeds.map((seed) => _shop(seed, 0)).filter((history) => !_accepts(history));
    if (accused.length === 0) return true;
    const [reason, shows] = Object.entries(_honest)
      .map(([name, short]) => [name, historyOf(short)] as const)
      .find(([, history]) => !_accepts(history)) ?? ["accused", accused[0]!];
    return fails(
      `Your specification rejects ${accused.length} of them, although every answer in them is right.`,
      { reason, shows },
    );
  },

  "the checker objects if Ben gets the seat right after Ann": () => {
    const twice = historyOf([_one("reserve", "Ann", true, 0), _one("reserve", "Ben", true, 10)]);
    return (
      !_accepts(twice) ||
      fails("Ann and Ben both have the seat, and your specification accepts this.", {
        reason: _isSilent("reserve") ? "silent" : "twice",
        shows: twice,
      })
    );
  },

  "the checker finds a reservation that somebody else has canceled": () => {
    const stolen = historyOf([_one("reserve", "Ann", true, 0), _one("cancel", "Ben", true, 10)]);
    return (
      !_accepts(stolen) ||
      fails("Ben cancels Ann's reservation, and your specification accepts this.", {
        reason: _isSilent("cancel") ? "silent" : "stolen",
        shows: stolen,
      })
    );
  },

  "the checker finds most shops that sometimes give wrong answers": () => {
    const found = _seeds.filter((seed) => !_accepts(_shop(seed, 0.3))).length;
    return found > 100 || `It finds only ${found} of 200 such shops.`;
  },

  "the checker finds the wrong last answer in eight short histories": () => {
    for (const short of [
      ...Object.values(_honest),
      [_one("reserve", "Ann", true, 0), _one("cancel", "Ann", true, 10)],
    ]) {
      const last = short.at(-1)!;
      const lie = historyOf([...short.slice(0, -1), { ...last, result: !last.result }]);
      if (_accepts(lie))
        return fails(
          `The last \`${last.operation.f}\` must return ${last.result}, but your specification accepts ${!last.result}. Does every step return both the right \`state\` and the right \`result\`?`,
          { shows: lie },
        );
    }
    return true;
  },
  "the checker gives the right verdict on long histories, even if names resemble each other": () =>
    overInputs((history: readonly HistoryEvent[]) => _accepts(history), _anyHistory, { count: 100 }),
});
