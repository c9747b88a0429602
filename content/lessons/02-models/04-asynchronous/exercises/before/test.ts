import { fails, judge, overInputs, type Picker } from "lightcone/checkers/judge";
import { eachPair, vector, type Vector } from "lightcone/protocols/logical-clocks";
import { simulate } from "lightcone/simulation";

type _Pair = { readonly a: Vector; readonly b: Vector; readonly isBefore: boolean };

const _pairs: _Pair[] = [];
for (let seed = 1; seed <= 30; seed++)
  eachPair(
    simulate(vector({ acts: 4 }), { nodes: seed <= 27 ? 3 : seed < 30 ? 5 : 8, model, seed }),
    (a, b, isBefore) => {
      _pairs.push({ a: a.time, b: b.time, isBefore });
    },
  );

const _told = (vector: Vector) => `(${Object.values(vector).join(", ")})`;
const _noneIs = (wrong: (pair: _Pair) => boolean, reason: string | null = null) => {
  const [first, ...others] = _pairs.filter(wrong);
  return (
    !first ||
    fails(
      `isEarlier gets ${others.length + 1} pairs wrong, such as a = ${_told(first.a)} and b = ${_told(first.b)}.`,
      {
        reason,
      },
    )
  );
};

const _isBothWays = _pairs.some(({ a, b }) => isEarlier(a, b) && isEarlier(b, a));

/** The second event knows all that the first one knows, and more, unless it has missed the latest events of one node. */
function _pickPair(pick: Picker) {
  const nameOf = (node: number) => (node < 26 ? String.fromCharCode(65 + node) : `N${node + 1}`);
  const vectorOf = (counters: number[]) =>
    Object.fromEntries(counters.map((count, node) => [nameOf(node), count]));
  const a = pick.list(2, 600, () => pick.integer(1, 10 ** 10));
  const [ahead, other] = pick.shuffled([...a.keys()]) as [number, number];
  const isBefore = pick.oneOf([true, false]);
  const b = a.with(ahead, a[ahead]! + pick.integer(1, 10 ** 10));
  if (!isBefore) b[other]! -= pick.integer(1, a[other]!);
  return { args: [vectorOf(a), vectorOf(b)] as const, expected: isBefore };
}

judge({
  "if the first event happened before the second one, the answer is true": () =>
    _noneIs(({ a, b, isBefore }) => isBefore && !isEarlier(a, b)),
  "if it did not happen before, the answer is false": () =>
    _noneIs(({ a, b, isBefore }) => !isBefore && isEarlier(a, b), _isBothWays ? "both ways" : "one way"),
  "no two events happened before each other": () => _noneIs(({ a, b }) => isEarlier(a, b) && isEarlier(b, a)),
  "the answer is also right with many nodes and large counters": () =>
    overInputs(isEarlier, _pickPair, { count: 120 }),
});
