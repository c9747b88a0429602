import { fails, judge } from "lightcone/checkers/judge";
import { oddsOf } from "lightcone/protocols/two-generals";

const _sent = plan.letters * plan.messengers;
const _odds = _sent <= 8 ? oddsOf(plan, 0.2) : null;

judge({
  "at most 8 messengers are sent": () => _sent <= 8 || `Your plan sends ${_sent}.`,
  "with at most 8 messengers, both generals attack with a probability of at least 0.95": () =>
    _odds === null
      ? fails("The probability is not calculated for this many messengers.", { reason: "too many" })
      : _odds.both >= 0.95 ||
        fails(`The probability is ${_odds.both}.`, { reason: plan.letters > 1 ? "chain" : "one messenger" }),
  "with at most 8 messengers, one general attacks alone with a probability of at most 0.001": () =>
    _odds === null
      ? fails("The probability is not calculated for this many messengers.", { reason: "too many" })
      : _odds.alone <= 0.001 || `The probability is ${_odds.alone}.`,

  "the plan has whole letters and messengers, at least one of each": () =>
    [plan.letters, plan.messengers].every((count) => Number.isInteger(count) && count >= 1) ||
    `It has ${plan.letters} letters with ${plan.messengers} messengers each.`,
});
