import { fails, judge, overInputs } from "lightcone/checkers/judge";
import { crash, executionOf, type Fault, isolate, simulate } from "lightcone/simulation";

const _deeds: Record<string, string> = { prepared: "keeps waiting", committed: "commits", aborted: "aborts" };
const _deedIn = (phase?: string) => _deeds[String(phase)] ?? "gets no valid outcome from your rule";

/**
 * Runs the rule after a crash of the coordinator, and compares the participants' last phases with the safe ones.
 * `although` says why any other phase is wrong.
 */
const _after =
  (
    moment: { inStep: number; keeping: number },
    expected: string,
    although: string,
    more: readonly Fault[] = [],
    refuses = "",
  ) =>
  () => {
    // A run with a violation would be shrunk, and could lose the faults that the sentence relies on.
    const protocol = { ...askingPeers(terminationRule, { refuses }), always: {} };
    const run = simulate(protocol, {
      ...trip,
      faults: [crash("tm", moment), ...more],
    }).drawn({
      narrate({ node, timer, before, state }) {
        if (timer === "ask" && state.phase === "prepared")
          return `${node} has heard no decision, so it asks the others.`;
        if (timer === "decide")
          return `${node} has heard ${state.heard.map((phase) => `“${phase}”`).join(" and ") || "nothing"}, and ${_deedIn(state.phase)}.`;
        return before !== null && before.phase !== state.phase && `${node} is now ${state.phase}.`;
      },
    });
    const end = phasesAtEnd(run);
    const wrong = end.findIndex((phase, place) => phase !== expected.split(" ")[place]);
    const reason = end[wrong];
    if (reason === undefined) return true;
    const event = executionOf(run).events.findLastIndex(({ node }) => node === wrong);
    return fails(
      `After the coordinator's crash, ${participants[wrong]} ${_deedIn(reason)}, although ${although}.`,
      { reason, shows: run, event },
    );
  };

/** The phases that participants pass through on the way to each outcome, once the coordinator has chosen it. */
const _phasesBefore: Record<string, readonly Phase[]> = {
  committed: ["prepared", "committed"],
  aborted: ["prepared", "working", "aborted"],
};

judge({
  "if flight was told to commit and nobody is cut off, all commit": _after(
    { inStep: 4, keeping: 1 },
    "committed committed committed",
    "flight has committed",
  ),
  "if car voted no and nobody is cut off, all abort": _after(
    { inStep: 4, keeping: 0 },
    "aborted aborted aborted",
    "car has voted no",
    [],
    "car",
  ),
  "if car was never asked to vote and nobody is cut off, all abort": _after(
    { inStep: 2, keeping: 1 },
    "aborted aborted aborted",
    "car has not voted and never will",
  ),
  "if flight has committed and is cut off, the others do not guess": _after(
    { inStep: 4, keeping: 1 },
    "committed prepared prepared",
    "only flight has heard the decision, which was to commit",
    [isolate("flight", { atMs: 45 })],
  ),
  "if only the coordinator's disk knows the outcome, no participant guesses": _after(
    { inStep: 4, keeping: 0 },
    "prepared prepared prepared",
    "no participant knows what the coordinator has decided",
  ),
  "with any answers, the rule decides exactly when the outcome is certain": () =>
    overInputs(
      terminationRule,
      (pick) => {
        const phases = pick.oneOf(Object.values(_phasesBefore));
        // One answer among many may be the only one that knows more.
        const others = [
          ...pick.list(0, 30, () => pick.oneOf(phases)),
          ...pick.list(0, 120, (): Phase => "prepared"),
        ];
        const view: Phase[] = ["prepared", ...pick.shuffled(others)];
        const possible = Object.keys(_phasesBefore).filter((outcome) =>
          view.every((phase) => _phasesBefore[outcome]!.includes(phase)),
        );
        return {
          args: [view],
          check: (result) =>
            result === "wait"
              ? possible.length > 1 || fails("Only one outcome is still possible.", { reason: "waits" })
              : possible.every((outcome) => outcome === result) ||
                fails("The coordinator may have decided otherwise.", { reason: "guesses" }),
        };
      },
      { count: 1_000 },
    ),
});
