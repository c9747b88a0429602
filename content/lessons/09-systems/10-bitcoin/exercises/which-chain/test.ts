import { explore } from "lightcone/checkers";
import { fails, judge, overInputs } from "lightcone/checkers/judge";
import { type Placed, stage, standardRules, type State } from "lightcone/protocols/bitcoin";
import type { SceneEvent } from "lightcone/simulation";

const _rules = { ...standardRules, isBetter };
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

const _principles = {
  moreWork: "a chain with more work always wins",
  lessWork: "a chain with less work never wins",
  moreBlocks: "a chain does not win only because it has more blocks",
  sameWork: "a node does not switch to a chain with the same amount of work",
};

/** The rule that the node violates, or null. */
const _mistake = () => {
  const does = (of: (candidate: Placed, tip: Placed) => boolean, changes: boolean) =>
    _chains.some((tip) =>
      _chains.some((candidate) => of(candidate, tip) && isBetter(candidate, tip) === changes),
    );
  if (does((candidate, tip) => candidate.work > tip.work, false)) return _principles.moreWork;
  if (does((candidate, tip) => candidate.work < tip.work && candidate.height <= tip.height, true))
    return _principles.lessWork;
  if (does((candidate, tip) => candidate.work < tip.work, true)) return _principles.moreBlocks;
  return does((candidate, tip) => candidate.work === tip.work, true) ? _principles.sameWork : null;
};

/** Tells the choice in this run, which may show another flaw than the one that `_mistake` finds first. */
function _wrongChoice(_: unknown, { node, before, state: { blocks, tip } }: SceneEvent<State>) {
  const { work } = blocks[tip]!;
  const left = blocks[before!.tip]!;
  if (tip !== before!.tip && work <= left.work)
    return `${node} switches to the chain that ends with ${tip}, although it has ${work < left.work ? "less" : "no more"} work than the old one.`;
  const better = Object.keys(blocks).find((hash) => blocks[hash]!.work > work);
  return better && `${node} knows the chain that ends with ${better}, but follows one with less work.`;
}

/** Explores a scene. A counterexample gets the rule that the node violates as its property. */
const _explored = ({ protocol, options }: typeof _equal) => {
  const names = [...Object.keys({ ...protocol.always, ...protocol.onStep }), ...Object.values(_principles)];
  const explain = Object.fromEntries(names.map((name) => [name, _wrongChoice]));
  const view: typeof protocol.view = (state, context) => ({
    ...protocol.view!(state, context),
    role: `work: ${Number(state.blocks[state.tip]!.work.toFixed(2))}`,
  });
  const found = explore({ ...protocol, explain, view }, options);
  const property = _mistake();
  if (found.verdict.kind !== "illegal" || property === null) return found;
  const counterexample = { ...found.verdict.counterexample, property };
  // A copy of the exploration would lose its protocol, and with it the sentences.
  return Object.assign(found, { verdict: { ...found.verdict, counterexample } });
};

judge({
  "with chains of equal length and work, nodes stay with the one that they saw first, in every order of events":
    () => _explored(_equal),
  "if two miners each find two blocks of varying difficulty, nodes follow the most work, in every order of events":
    () => _explored(_dear),
  "for chains of up to three blocks, only the amount of work counts": () => {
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
      // Work need not be a whole number, and may exceed 32 bits.
      const unit = pick.oneOf([1, 2 ** -10, 2 ** 32]);
      const chain = (units: number) => ({ height: pick.integer(1, units), work: units * unit }) as Placed;
      const units = pick.integer(2, 1_000_000);
      const tip = chain(units);
      const candidate = chain(pick.oneOf([units, units + 1, units - 1, pick.integer(1, 1_000_000)]));
      return { args: [candidate, tip], expected: standardRules.isBetter(candidate, tip) };
    }),
});
