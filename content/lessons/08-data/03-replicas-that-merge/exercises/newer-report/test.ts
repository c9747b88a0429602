import { judge, overInputs } from "lightcone/checkers/judge";

const _statuses = ["alive", "suspect", "dead"] as const;
const _reports = [0, 1, 2, 9, 10].flatMap((incarnation) =>
  _statuses.map((status) => ({ status, incarnation })),
);
const _pairs = _reports.flatMap((a) => _reports.map((b) => [a, b] as const));
const _text = ({ status, incarnation }: MemberReport) => `"${status} ${incarnation}"`;

/** In each pair that `applies` selects, the first report must win. */
function _firstWins(applies: (winner: MemberReport, loser: MemberReport) => boolean) {
  const wrong = _pairs.find(([a, b]) => applies(a, b) && _text(newer(a, b)) !== _text(a));
  return !wrong || `${_text(wrong[0])} and ${_text(wrong[1])} give ${_text(newer(...wrong))}.`;
}

judge({
  "the order of two reports does not matter": () => {
    const wrong = _pairs.find(([a, b]) => _text(newer(a, b)) !== _text(newer(b, a)));
    return !wrong || `${_text(wrong[0])} and ${_text(wrong[1])} give different results in the two orders.`;
  },

  "a node keeps a suspicion that the member has not refuted": () =>
    _firstWins((a, b) => a.status === "suspect" && b.status === "alive" && a.incarnation === b.incarnation),

  "a node that has stored a refutation does not go back to the suspicion": () =>
    _firstWins((a, b) => a.status === "alive" && b.status === "suspect" && a.incarnation > b.incarnation),

  "a node that has declared a silent member dead keeps that report": () =>
    _firstWins((a, b) => a.status === "dead" && a.incarnation === b.incarnation),

  "a node that has stored a member's return ignores the old report of its death": () =>
    _firstWins((a, b) => a.status === "alive" && b.status === "dead" && a.incarnation > b.incarnation),

  "a report from an earlier incarnation changes nothing": () =>
    _firstWins((a, b) => a.incarnation > b.incarnation),

  "a report that arrives twice changes nothing": () => _firstWins((a, b) => a === b),
  "the later incarnation wins, however large the numbers are": () =>
    overInputs(newer, (pick) => {
      const older = { status: pick.oneOf(_statuses), incarnation: pick.integer(0, 1_000_000) };
      const later = {
        status: pick.oneOf(_statuses),
        incarnation: older.incarnation + pick.integer(1, 1_000_000),
      };
      const [mine, received] = pick.shuffled([older, later]);
      return {
        args: [mine!, received!],
        check: (report) => _text(report) === _text(later) || "That report is outdated.",
      };
    }),
});
