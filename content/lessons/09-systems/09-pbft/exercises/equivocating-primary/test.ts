import { explore } from "lightcone/checkers";
import { fails, judge, overInputs } from "lightcone/checkers/judge";
import { equivocation, pbft, standardRules, trial, type Vote } from "lightcone/protocols/pbft";
import { simulate } from "lightcone/simulation";

const _rules = { ...standardRules, ...careful };

/** Two of seven replicas conspire, and each pretends to be two different replicas. */
const _conspiracy = (seed: number) => {
  const options = { f: 2 };
  const nodes = ["A", "B", "C", "D", "E", "F", "G"];
  return simulate(
    pbft(options, _rules),
    trial({ attack: "has two faces", nodes, faulty: ["A", "C"], options, seed }),
  );
};

/** The primary's two proposals for one number: x for some backups, and y for the others. */
const [_x, _y] = equivocation({ replicas: 4, traitors: ["A"] }).options.byzantine["A"]!.sends.flatMap(
  (message) => (message.type === "PrePrepare" ? [message.proposal] : []),
);
const _forX: Vote = { by: "B", value: { ..._x!.vote.value, phase: "prepare" } };

judge({
  "first-proposal": {
    sentence: "a backup accepts the first proposal for a number",
    check: () =>
      careful.accepts(_x!, null) || "The primary proposes x for number 1, and no backup accepts it.",
  },

  "votes-for-x": {
    sentence: "a vote counts for its own request, and for no other one",
    check() {
      if (careful.matches(_forX, _y!)) return fails("A vote for x counts for y.", { reason: "another one" });
      return (
        careful.matches(_forX, _x!) || fails("A vote for x does not count for x.", { reason: "its own" })
      );
    },
  },

  "any two quorums share a correct replica": () => {
    const tooFew = [1, 2, 3].find((f) => 2 * careful.quorum(3 * f + 1, f) - (3 * f + 1) <= f);
    return (
      tooFew === undefined ||
      fails(
        `Of ${3 * tooFew + 1} replicas, two quorums of ${careful.quorum(3 * tooFew + 1, tooFew)} may share only faulty ones.`,
        { reason: tooFew === 1 ? "of four" : "of more" },
      )
    );
  },

  "if one of four replicas lies, no order of events gives two requests the same number": () => {
    const { protocol, options } = equivocation({ replicas: 4, traitors: ["A"] }, _rules);
    return explore({ ...protocol, view: logView, picture: { label: plainWords } }, options);
  },

  "a backup that has accepted a proposal rejects another one for the same number": () =>
    !careful.accepts(_y!, _x!) || "The backup has already accepted x, and now it accepts y.",

  "if two of seven replicas conspire, the others execute the same requests": () =>
    [1, 2, 3].every((seed) => _conspiracy(seed).violations.length === 0) ||
    "The two faulty replicas make the others execute different requests.",

  "with four replicas, clients get correct answers during each of the fifteen attacks": () => {
    const results = against(careful, 1);
    const wrong = results.find(({ isRight }) => !isRight);
    if (wrong)
      return fails(`One replica ${wrong.attack}, and the others give wrong answers or disagree.`, {
        reason: "wrong",
      });
    const silent = results.find(({ answered }) => answered < 18);
    return (
      !silent ||
      fails(`One replica ${silent.attack}, and some clients never get an answer.`, {
        reason: careful.quorum(4, 1) > 3 ? "waits for all" : "no answer",
      })
    );
  },

  "quorums are safe and can be reached with 3f + 1 replicas, and with more if the rule uses their number":
    () =>
      overInputs(careful.quorum, (pick) => {
        const f = pick.integer(1, 100);
        // The paper's rule assumes the smallest cluster, and ignores `replicas`.
        const usesReplicas = careful.quorum(30 * f, f) !== careful.quorum(3 * f + 1, f);
        const replicas = 3 * f + 1 + (usesReplicas ? pick.integer(0, 100) : 0);
        return {
          args: [replicas, f],
          check(size) {
            if (size + f > replicas)
              return "If the faulty replicas are silent, the others never form a quorum.";
            return 2 * size - replicas > f || "Two such quorums may share only faulty replicas.";
          },
        };
      }),
});
