import { fails, judge, overInputs } from "@lightcone/checkers/judge";
import { crash, type Fault, isolate, simulate } from "@lightcone/simulation";

/** Runs the rule after a crash of the coordinator, and compares the participants' last phases with the safe ones. */
const _after =
  (
    moment: { inStep: number; keeping: number },
    expected: string,
    more: readonly Fault[] = [],
    refuses = "",
  ) =>
  () => {
    const run = simulate(askingPeers(terminationRule, { refuses }), {
      ...trip,
      faults: [crash("tm", moment), ...more],
    });
    const end = phasesAtEnd(run);
    const told = participants.map((name, place) => `${name} is ${end[place]}`).join(", ");
    const reason = end.find((phase, place) => phase !== expected.split(" ")[place]);
    return reason === undefined || fails(`At the end, ${told}.`, { reason, shows: run });
  };

/** The phases that participants pass through on the way to each outcome, once the coordinator has chosen it. */
const _phasesBefore: Record<string, readonly Phase[]> = {
  committed: ["prepared", "committed"],
  aborted: ["prepared", "working", "aborted"],
};

judge({
  "if flight was told to commit, all commit": _after(
    { inStep: 4, keeping: 1 },
    "committed committed committed",
  ),
  "if car voted no, all abort": _after({ inStep: 4, keeping: 0 }, "aborted aborted aborted", [], "car"),
  "if car was never asked to vote, all abort": _after({ inStep: 2, keeping: 1 }, "aborted aborted aborted"),
  "if flight has committed and is cut off, the others do not guess": _after(
    { inStep: 4, keeping: 1 },
    "committed prepared prepared",
    [isolate("flight", { atMs: 45 })],
  ),
  "if only the coordinator's disk knows the outcome, no participant guesses": _after(
    { inStep: 4, keeping: 0 },
    "prepared prepared prepared",
  ),
  "with any answers, the rule decides exactly if the outcome is certain": () =>
    overInputs(
      terminationRule,
      (pick) => {
        const phases = pick.oneOf(Object.values(_phasesBefore));
        const view: Phase[] = ["prepared", ...pick.list(0, 2, () => pick.oneOf(phases))];
        const possible = Object.keys(_phasesBefore).filter((outcome) =>
          view.every((phase) => _phasesBefore[outcome]!.includes(phase)),
        );
        return {
          args: [view],
          check: (result) =>
            result === "wait"
              ? possible.length > 1 || fails("Only one outcome is still possible.", { reason: "waits" })
              : possible.every((outcome) => outcome === result) ||
                fails("The coordinator may have another outcome.", { reason: "guesses" }),
        };
      },
      { count: 1_000 },
    ),
});
