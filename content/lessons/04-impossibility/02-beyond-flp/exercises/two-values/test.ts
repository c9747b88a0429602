import { explore } from "lightcone/checkers";
import { judge, overInputs, type Picker } from "lightcone/checkers/judge";
import { asynchronous, crashStop, systemModel } from "lightcone/simulation";

const _model = systemModel({ timing: asynchronous(), failures: crashStop({ f: 1 }) });
const _tryAll = (inputs: readonly number[]) =>
  explore(settling(settle, inputs), { nodes: 3, model: _model, liveness: true });

/** What each node can decide. It hears either of the others first, and cannot wait for the third, which may have crashed. */
const _decisionsFor = (inputs: number[]) =>
  inputs.map((own) =>
    inputs.filter((other) => other !== own).map((other) => settle([own]) ?? settle([own, other])),
  );

function _anyProposals(pick: Picker) {
  const anyNumber = () => pick.oneOf([1, -1]) * pick.integer(0, 1_000_000);
  const first = anyNumber();
  const step = pick.oneOf([1, 10, 2 ** -3, 2 ** -24, 2 ** 32]);
  const candidates = new Set([first, first + step, first + 2 * step, -first, anyNumber()]);
  const inputs = pick.shuffled([...candidates]).slice(0, 3);
  function check(decisions: (number | null)[][]) {
    const odd = decisions.flat().filter((value) => value === null || !inputs.includes(value));
    if (odd[0] === null) return "If one of them crashes, another one never decides.";
    if (odd.length > 0) return `One of them can decide ${odd[0]}, which no node has proposed.`;
    const [ofA, ofB, ofC] = decisions;
    const canDiffer = ofA!.some((a) => ofB!.some((b) => ofC!.some((c) => new Set([a, b, c]).size === 3)));
    return !canDiffer || "In some order of events, they decide three different numbers.";
  }
  return { args: [inputs] as [number[]], story: `The nodes propose ${inputs.join(", ")}.`, check };
}

judge({
  "the rule works for 1, 2 and 3, in every order of events": () => _tryAll([1, 2, 3]),
  "the rule works for 9, 4 and 7, in every order of events": () => _tryAll([9, 4, 7]),
  "the rule works for 10, 0 and 2, in every order of events": () => _tryAll([10, 0, 2]),
  "the rule works for -1, -2.5 and 0, in every order of events": () => _tryAll([-1, -2.5, 0]),
  "the rule works for very large numbers, in every order of events": () => _tryAll([3e15, 1e15, 2e15]),
  "the rule works for numbers far below zero, in every order of events": () => _tryAll([-2e15, -1e15, -3e15]),
  "the rule works for other numbers, even if they resemble each other": () =>
    overInputs(_decisionsFor, _anyProposals),
});
