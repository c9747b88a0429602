import { fails, judge, overInputs } from "lightcone/checkers/judge";
import { hybridQuorum } from "lightcone/protocols/quorums";

const _counts = [1, 0, 2, 3, 11];
const _cases = _counts.flatMap((liars) => _counts.map((crashes) => [crashes, liars] as const));

/** A description of the first case in which something is wrong, or true if there is none. */
const _inAll = (
  isRight: (crashes: number, liars: number) => boolean,
  what: string,
  reasonOf: (crashes: number, byzantine: number) => string | null = () => null,
) => {
  const wrong = _cases.find(([crashes, liars]) => !isRight(crashes, liars));
  if (!wrong) return true;
  const [crashes, liars] = wrong;
  const { nodes, quorum } = plan(crashes, liars);
  const says = `If ${crashes} may crash and ${liars} may lie, you use quorums of ${quorum} out of ${nodes} nodes: ${what}.`;
  return fails(says, { reason: reasonOf(crashes, liars) });
};

/** Whether another quorum size would work with these nodes. */
const _tooFew = (crashes: number, byzantine: number) =>
  hybridQuorum(plan(crashes, byzantine).nodes, { crashes, byzantine }) === null ? "nodes" : "quorum";

judge({
  "a quorum remains if all faulty nodes are silent": () =>
    _inAll((crashes, liars) => {
      const { nodes, quorum } = plan(crashes, liars);
      return quorum >= 1 && quorum <= nodes - crashes - liars;
    }, "too few nodes remain to answer"),

  "any two quorums have a correct node in common": () =>
    _inAll(
      (crashes, liars) => {
        const { nodes, quorum } = plan(crashes, liars);
        return 2 * quorum - nodes > liars;
      },
      "two quorums may have no correct node in common",
      _tooFew,
    ),

  "a quorum size exists for this number of nodes": () =>
    _inAll(
      (crashes, byzantine) => hybridQuorum(plan(crashes, byzantine).nodes, { crashes, byzantine }) !== null,
      "no quorum size works",
    ),

  "one node fewer would not be enough": () =>
    _inAll(
      (crashes, byzantine) => {
        const { nodes } = plan(crashes, byzantine);
        return nodes <= 1 || hybridQuorum(nodes - 1, { crashes, byzantine }) === null;
      },
      "fewer nodes are enough",
      () => (_cases.every(([c, b]) => plan(c, b).nodes === 3 * (c + b) + 1) ? "all lie" : "too many"),
    ),
  "the plan is right for other numbers of crashes and liars": () =>
    overInputs(
      plan,
      (pick) => {
        const crashes = pick.integer(0, 300);
        const byzantine = pick.integer(0, 300);
        const quorumFor = (nodes: number) => hybridQuorum(nodes, { crashes, byzantine });
        return {
          args: [crashes, byzantine],
          check({ nodes, quorum }) {
            if (quorumFor(nodes) === null)
              return fails("No quorum size works for these nodes.", { reason: "nodes" });
            if (nodes > 1 && quorumFor(nodes - 1) !== null)
              return fails("Fewer nodes are enough.", { reason: "too many" });
            return (
              Math.ceil(quorum) === quorumFor(nodes) ||
              fails("These nodes need another quorum size.", { reason: "quorum" })
            );
          },
        };
      },
      { count: 60 },
    ),
});
