import { fails, judge, overInputs } from "lightcone/checkers/judge";
import { type LevelName, runSchedule, type ScheduleRun } from "lightcone/protocols/isolation";

const _ann = () => withdrawal("checking", "savings").map((step) => `Ann: ${step}`);
const _ben = () => withdrawal("savings", "checking").map((step) => `Ben: ${step}`);
const _isShort = () => _ann().length <= 5 && _ben().length <= 5;

const _interleavings = (a: string[], b: string[]): string[][] =>
  a.length === 0 || b.length === 0
    ? [[...a, ...b]]
    : [
        ..._interleavings(a.slice(1), b).map((rest) => [a[0]!, ...rest]),
        ..._interleavings(a, b.slice(1)).map((rest) => [b[0]!, ...rest]),
      ];

const _play = (lines: string[], level: LevelName, checking = 100, savings = 100) =>
  runSchedule([`start: checking = ${checking}, savings = ${savings}`, ...lines].join("\n"), { level });
const _total = ({ final }: ScheduleRun) => Number(final["checking"]) + Number(final["savings"]);

/** True if every interleaving is fine; otherwise the steps of the first one that is not. */
const _always = (level: LevelName, isFine: (run: ScheduleRun) => boolean) => {
  if (!_isShort()) return "There are too many steps to try every interleaving.";
  const wrong = _interleavings(_ann(), _ben())
    .map((lines) => _play(lines, level))
    .find((run) => !isFine(run));
  if (!wrong) return true;
  const story = wrong.steps.rows.map(([who, step, result]) =>
    step ? `${who}: ${step} (${result}).` : `In the end, ${result}.`,
  );
  return fails(story.join(" "), { reason: "interleaving" });
};

function _withdrawAlone(client: string, checking: number, savings: number) {
  const { final } = _play(client === "Ann" ? _ann() : _ben(), "read committed", checking, savings);
  return `${final["checking"]} and ${final["savings"]}`;
}

judge({
  "a withdrawal has at most five steps": () => _isShort() || "It has more.",
  "a withdrawal that runs alone takes 150 from its own account, if the total allows it": () => {
    const cases = [
      ["Ann", 100, 100, "-50 and 100"],
      ["Ben", 75, 75, "75 and -75"],
      ["Ann", 74, 74, "74 and 74"],
      ["Ben", 200, 200, "200 and 50"],
      ["Ann", 150, 0, "0 and 0"],
      ["Ann", 0, 150, "-150 and 150"],
      ["Ann", 0, 149, "0 and 149"],
      ["Ben", 0, 149, "0 and 149"],
      ["Ben", 1_000, 0, "1000 and -150"],
    ] as const;
    for (const [client, checking, savings, expected] of cases) {
      const left = _withdrawAlone(client, checking, savings);
      if (left !== expected)
        return `With ${checking} in checking and ${savings} in savings, ${client} leaves ${left} instead of ${expected}.`;
    }
    return true;
  },
  "under read committed, exactly one of two withdrawals succeeds": () =>
    _always("read committed", (run) => _total(run) === 50),
  "under read committed, there is no deadlock": () =>
    _always("read committed", ({ aborted }) => aborted.length === 0),
  "under snapshot isolation, exactly one of two withdrawals succeeds": () =>
    _always("snapshot isolation", (run) => _total(run) === 50),
  "a withdrawal that runs alone is right for other balances too": () =>
    overInputs(
      _withdrawAlone,
      (pick) => {
        const total = pick.integer(0, pick.oneOf([300, 1_000_000]));
        const checking = pick.oneOf([1, -1]) * pick.integer(0, 1_000_000) || 0;
        const before = { checking, savings: total - checking };
        const client = pick.oneOf(["Ann", "Ben"]);
        const own = client === "Ann" ? "checking" : "savings";
        const after = total < 150 ? before : { ...before, [own]: before[own] - 150 };
        const expected = `${after.checking} and ${after.savings}`;
        return {
          args: [client, before.checking, before.savings],
          story: `${client} finds ${before.checking} in checking and ${before.savings} in savings.`,
          check: (left) => left === expected || `The withdrawal leaves ${left} instead of ${expected}.`,
        };
      },
      { count: 100 },
    ),
});
