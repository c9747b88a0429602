import { explore } from "lightcone/checkers";
import { judge } from "lightcone/checkers/judge";
import { asynchronous, crashStop, systemModel } from "lightcone/simulation";

const _model = systemModel({ timing: asynchronous(), failures: crashStop({ f: 1 }) });
const _tryAll = (inputs: readonly number[]) =>
  explore(settling(settle, inputs), { nodes: 3, model: _model, liveness: true });

judge({
  "the rule works for 1, 2 and 3, in every order of events": () => _tryAll([1, 2, 3]),
  "the rule works for 9, 4 and 7, in every order of events": () => _tryAll([9, 4, 7]),
  "the rule works for 10, 0 and 2, in every order of events": () => _tryAll([10, 0, 2]),
  "the rule works for -1, -2.5 and 0, in every order of events": () => _tryAll([-1, -2.5, 0]),
  "the rule works for very large numbers, in every order of events": () => _tryAll([3e15, 1e15, 2e15]),
  "the rule works for numbers far below zero, in every order of events": () => _tryAll([-2e15, -1e15, -3e15]),
});
