import { explore } from "@lightcone/checkers";
import { fails, judge, overInputs } from "@lightcone/checkers/judge";
import { nakamotosRules, type Placed, stage } from "@lightcone/protocols/bitcoin";

const _rules = { ...nakamotosRules, isBetter };
const _hourMs = 3_600_000;

const _equal = stage({ blocks: { Ann: 1, Bob: 1 } }, _rules);
/** The difficulty changes with every second block: if a miner found the first one quickly, the next one needs more work. */
const _dear = stage(
  { blocks: { Ann: 2, Bob: 2 }, options: { retargetEvery: 2 }, clockReadingsMs: [0, _hourMs] },
  _rules,
);

/** Chains of one to three blocks, with different amounts of work. */
const _chains = [1, 2, 3].flatMap((height) => [10, 20, 30].map((work) => ({ height, work }) as Placed));
const _told = ({ height, work }: Placed) =>
  `${height === 1 ? "one block" : `${height} blocks`} with a total work of ${work}`;

/** The rule that the node violates, or null. */
const _mistake = () => {
  const does = (of: (candidate: Placed, tip: Placed) => boolean, changes: boolean) =>
    _chains.some((tip) =>
      _chains.some((candidate) => of(candidate, tip) && isBetter(candidate, tip) === changes),
    );
  if (does((candidate, tip) => candidate.work > tip.work, false)) return "a chain with more work always wins";
  if (does((candidate, tip) => candidate.work < tip.work && candidate.height <= tip.height, true))
    return "a chain with less work never wins";
  if (does((candidate, tip) => candidate.work < tip.work, true))
    return "a chain does not win only because it has more blocks";
  return does((candidate, tip) => candidate.work === tip.work, true)
    ? "a node does not switch to a chain with the same amount of work"
    : null;
};

/** The same counterexample, but with the rule that the node violates as its property. */
const _explained = (found: ReturnType<typeof explore>) => {
  const property = _mistake();
  if (found.verdict.kind !== "illegal" || property === null) return found;
  const counterexample = { ...found.verdict.counterexample, property };
  return { ...found, verdict: { ...found.verdict, counterexample } };
};

judge({
  "with equal chains, nodes stay with the one that they saw first, in every order of events": () =>
    _explained(explore(_equal.protocol, _equal.options)),
  "if some blocks need more work than others, nodes follow the most work, in every order of events": () =>
    _explained(explore(_dear.protocol, _dear.options)),
  "only the amount of work counts": () => {
    const pairs = _chains.flatMap((tip) => _chains.map((candidate) => ({ tip, candidate })));
    const wrong = pairs.filter(
      ({ tip, candidate }) => isBetter(candidate, tip) !== candidate.work > tip.work,
    );
    const found = wrong.find(({ tip, candidate }) => tip.work !== candidate.work) ?? wrong[0];
    if (!found) return true;
    const { tip, candidate } = found;
    return fails(
      `Your node has ${_told(tip)}, receives ${_told(candidate)}, and ${isBetter(candidate, tip) ? "switches" : "stays"}.`,
      { reason: tip.work === candidate.work ? "a draw" : "less work" },
    );
  },
  "the rule holds for chains of any length": () =>
    overInputs(isBetter, (pick) => {
      const chain = (work: number) => ({ height: pick.integer(1, work), work }) as Placed;
      const tip = chain(pick.integer(2, 1_000_000));
      const candidate = chain(pick.oneOf([tip.work, tip.work + 1, tip.work - 1, pick.integer(1, 1_000_000)]));
      return { args: [candidate, tip], expected: nakamotosRules.isBetter(candidate, tip) };
    }),
});
