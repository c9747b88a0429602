import { judge, overInputs } from "lightcone/checkers/judge";

const { empty: _empty, like: _like, unlike: _unlike, merge: _merge, value: _value } = counter;
type _Copy = typeof _empty;

const _shows = (copy: _Copy, expected: number) =>
  _value(copy) === expected || `The counter shows ${_value(copy)} instead of ${expected}.`;

const _twoAtA = () => _like(_like(_empty, "A"), "A");

/** Random updates and merges. Every copy is compared with the list of the updates that it includes. */
function _randomRun(): true | string {
  // eslint-disable-next-line no-restricted-properties -- in a cell, this function draws from the seed
  const pick = (count: number) => Math.floor(Math.random() * count);
  const start = { copy: _empty, updates: {} as Record<number, number> };
  const current = [start, start, start];
  const sent = [{ ...start, name: "the empty copy" }];
  const story: string[] = [];
  for (let step = 1; step <= 14; step++) {
    const at = pick(3);
    const node = "ABC"[at]!;
    const { copy, updates } = current[at]!;
    const sum = (all: Record<number, number>) => Object.values(all).reduce((a, b) => a + b, 0);
    if (pick(2) === 0) {
      const other = sent[pick(sent.length)]!;
      current[at] = { copy: _merge(copy, other.copy), updates: { ...updates, ...other.updates } };
      story.push(`${step}. ${node} merges ${other.name}.`);
    } else {
      const by = sum(updates) > 0 && pick(2) === 0 ? -1 : 1;
      current[at] = { copy: (by > 0 ? _like : _unlike)(copy, node), updates: { ...updates, [step]: by } };
      story.push(`${step}. ${by > 0 ? "Like" : "Unlike"} at ${node}.`);
    }
    sent.push({ ...current[at]!, name: `the copy from step ${step}` });
    // More unlikes than likes have arrived. The task does not say what such a copy shows.
    if (sum(current[at]!.updates) < 0) continue;
    const verdict = _shows(current[at]!.copy, sum(current[at]!.updates));
    if (verdict !== true) return `${story.join(" ")} ${verdict}`;
  }
  return true;
}

const _nodes = ["A", "B", "C"] as const;
type _Step = [node: (typeof _nodes)[number], action: "likes" | "unlikes" | "shares its copy"];

function _afterExchange(steps: _Step[]) {
  const copies = { A: _empty, B: _empty, C: _empty };
  for (const [node, action] of [...steps, ..._nodes.map((each): _Step => [each, "shares its copy"])]) {
    if (action === "shares its copy")
      for (const other of _nodes) copies[other] = _merge(copies[other], copies[node]);
    else copies[node] = (action === "likes" ? _like : _unlike)(copies[node], node);
  }
  return _nodes.map((node) => _value(copies[node]));
}

function _afterBursts(likes: number[], unlikes: number) {
  const repeat = (times: number, update: typeof _like, node: string, copy: _Copy) =>
    Array.from({ length: times }).reduce((before: _Copy) => update(before, node), copy);
  const [atA, ...others] = likes.map((times, i) => repeat(times, _like, i === 0 ? "A" : `A${i}`, _empty));
  return _value(others.reduce((a, b) => _merge(a, b), repeat(unlikes, _unlike, "A", atA!)));
}

judge({
  "three likes and one unlike at a single node give 2": () => _shows(_unlike(_like(_twoAtA(), "A"), "A"), 2),

  "B has one like and receives A's copy with two likes and one unlike, which gives 2": () =>
    _shows(_merge(_like(_empty, "B"), _unlike(_twoAtA(), "A")), 2),

  "a copy with two likes that arrives twice still gives 2": () =>
    _shows(_merge(_merge(_empty, _twoAtA()), _twoAtA()), 2),

  "two likes and one unlike give 1 after an older copy arrives": () =>
    _shows(_merge(_unlike(_twoAtA(), "A"), _twoAtA()), 1),

  "after two likes, an unlike at B and a concurrent unlike at C give 0": () => {
    const both = _merge(_empty, _twoAtA());
    return _shows(_merge(_unlike(both, "B"), _unlike(both, "C")), 0);
  },

  "every copy counts exactly the updates that have reached it, in 200 random runs": () =>
    Array.from({ length: 200 }, _randomRun).find((verdict) => verdict !== true) ?? true,

  "a like can be taken back at a node that has not heard of it": () => {
    const verdict = _shows(_merge(_like(_empty, "A"), _unlike(_empty, "B")), 0);
    return verdict === true || `Like at A. Unlike at B. A merges the copy of B. ${verdict}`;
  },
  "all nodes show the right number after many updates and a complete exchange": () =>
    overInputs(_afterExchange, (pick) => {
      let likes = 0;
      const steps = pick.list(1, 120, (): _Step => {
        const node = pick.oneOf(_nodes);
        const wanted = pick.oneOf(["likes", "unlikes", "shares its copy"]);
        const action = wanted === "unlikes" && likes === 0 ? "likes" : wanted;
        if (action !== "shares its copy") likes += action === "likes" ? 1 : -1;
        return [node, action];
      });
      return {
        args: [steps],
        story: `${steps.map((step) => step.join(" ")).join(". ")}. Then all nodes share their copies.`,
        check: (shown) =>
          shown.every((value) => value === likes) ||
          `A, B and C show ${shown.join(", ")} instead of ${likes}.`,
      };
    }),
  "the count is right with many nodes and thousands of updates": () =>
    overInputs(
      _afterBursts,
      (pick) => {
        const likes = pick.list(1, 15, (i) => pick.integer(1, i === 0 ? 1_500 : 20));
        const sum = likes.reduce((a, b) => a + b);
        const unlikes = pick.integer(0, sum);
        return {
          args: [likes, unlikes],
          story: `The nodes A, A1, A2 and so on get ${likes.join(", ")} likes. A gets ${unlikes} unlikes, and merges the other copies.`,
          check: (shown) => shown === sum - unlikes || `It shows ${shown} instead of ${sum - unlikes}.`,
        };
      },
      { count: 16 },
    ),
  "the count is right after a rush of likes and unlikes at one node": () => {
    // A copy that lists every update would take minutes for the larger rush.
    const sample = Array.from({ length: 500 }).reduce(
      (copy: _Copy) => _unlike(_like(copy, "A"), "A"),
      _empty,
    );
    const size = JSON.stringify(sample, (_, part) =>
      part instanceof Set || part instanceof Map ? [...part] : typeof part === "bigint" ? String(part) : part,
    ).length;
    const unlikes = size < 200 ? 110_000 : 1_100;
    const shown = _afterBursts([unlikes + 1, 1], unlikes);
    return (
      shown === 2 ||
      `A gets ${unlikes + 1} likes and ${unlikes} unlikes, and merges a copy with one like. It shows ${shown} instead of 2.`
    );
  },
});
