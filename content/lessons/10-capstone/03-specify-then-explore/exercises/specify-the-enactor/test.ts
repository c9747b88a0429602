import { fails, judge } from "lightcone/checkers/judge";

const _others = (newest: number): Enactor[] => [
  { phase: "checked", plan: newest },
  { phase: "checked", plan: Math.min(2, newest) },
  { phase: "applied", plan: newest },
  { phase: "idle", plan: 0 },
];

/** States in which the enactor has this phase. Some cannot be reached, but the description covers them too. */
const _states = (phase: Enactor["phase"], i: number): Dns[] =>
  [1, 2, 3, 10].flatMap((active) =>
    [1, 2, 3, 10].flatMap((oldestKept) =>
      (phase === "idle" ? [0] : [2, 3, 10]).flatMap((plan) =>
        [1, 2, 3, 10]
          .filter((newest) => newest >= Math.max(active, oldestKept, plan) && active >= oldestKept)
          .flatMap((newest) =>
            _others(newest).map((other) => ({
              newest,
              active,
              oldestKept,
              enactors: [other, other].with(i, { phase, plan }),
            })),
          ),
      ),
    ),
  );

/** The plan of an idle enactor does not matter. */
const _words = ({ newest, active, oldestKept, enactors }: Dns) => {
  const each = enactors.map(({ phase, plan }) => (phase === "idle" ? phase : `${phase} ${plan}`));
  return `(newest ${newest}, active ${active}, oldestKept ${oldestKept}, enactors: ${each.join(", ")})`;
};

function _matches(
  phase: Enactor["phase"],
  expected: (s: Dns, plan: number) => [Enactor, Partial<Dns>] | null,
  reasonOf: (before: Dns, after: Dns) => string = () => "differs",
) {
  for (const i of [0, 1])
    for (const s of _states(phase, i)) {
      const change = expected(s, s.enactors[i]!.plan);
      const wanted = change ? _words({ ...s, ...change[1], enactors: s.enactors.with(i, change[0]) }) : "";
      const states: Dns[] = [...enactorSteps(s, i)].map(({ state }) => state);
      const got = [...new Set(states.map(_words))].join(" or ");
      if (got === wanted) continue;
      const result = got === "" ? "has no step" : `gets to ${got}`;
      const reason = states[0] ? reasonOf(s, states[0]) : "differs";
      return fails(`In the state ${_words(s)}, your enactor ${i} ${result}.`, { reason });
    }
  return true;
}

judge({
  "an idle enactor takes the newest plan if it is newer than the active one": () =>
    _matches("idle", (s) => (s.newest > s.active ? [{ phase: "checked", plan: s.newest }, {}] : null)),

  "an enactor that has checked makes its plan the active one, and deletes nothing yet": () =>
    _matches(
      "checked",
      (_, plan) => [{ phase: "applied", plan }, { active: plan }],
      (before, after) => (after.oldestKept > before.oldestKept ? "deletes" : "differs"),
    ),

  "an enactor that has applied its plan deletes the older ones, and leaves all other plans as they are": () =>
    _matches(
      "applied",
      (s, plan) => [{ phase: "idle", plan }, { oldestKept: Math.max(s.oldestKept, plan) }],
      (before, after) => (after.oldestKept < before.oldestKept ? "restores" : "differs"),
    ),
});
