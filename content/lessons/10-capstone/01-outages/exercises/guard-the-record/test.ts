import { explore } from "lightcone/checkers";
import { fails, judge, overInputs } from "lightcone/checkers/judge";
import { asynchronous, defineProtocol, simulate, systemModel } from "lightcone/simulation";

const _nodes = ["Slow", "DNS", "Fast"];
const _anyOrder = { nodes: _nodes, model: systemModel({ timing: asynchronous() }) };
const _with = (Slow: number, Fast: number) => enactors({ Slow, Fast }, mayApply, mayDelete);

const _forwardOnly = (slow: number, fast: number) =>
  defineProtocol({
    ..._with(slow, fast),
    onStep: {
      "DNS never goes back to an older plan": (before: Dns, _: unknown, after: Dns) =>
        after.active >= before.active,
    },
  });

function _atTheEnd(slow: number, fast: number, holds: (dns: Dns) => boolean) {
  const run = simulate(_with(slow, fast), { nodes: _nodes, model: network(null), until: { timeMs: 30_000 } });
  const dns = statesOf(run, "DNS").at(-1)!.state;
  const newest = Math.max(slow, fast);
  const outdated = dns.stored.filter((plan) => plan < newest - 3);
  const sentence =
    dns.active === newest
      ? `Plan ${newest} is active, but after the clean-up, DNS still stores the old plan ${outdated.join(" and plan ")}.`
      : `${slow > fast ? "Slow" : "Fast"} brings the newest plan, ${newest}, but DNS ends up with plan ${dns.active}.`;
  return holds(dns) || fails(sentence, { shows: run });
}

judge({
  "the active plan exists, in every order of events": () => explore(_with(2, 9), _anyOrder),
  "DNS never goes back to an older plan": () => explore(_forwardOnly(2, 9), _anyOrder),
  "the newest plan becomes active": () => _atTheEnd(2, 9, ({ active }) => active === 9),
  "old plans are deleted": () => _atTheEnd(2, 9, ({ stored }) => stored.length === 1),
  "the rules are safe for plans 20 and 12": () => explore(_forwardOnly(20, 12), _anyOrder),
  "the rules are safe for plans 7 and 8": () => explore(_forwardOnly(7, 8), _anyOrder),
  "a slow Enactor may apply its plan if that is the newest one": () =>
    _atTheEnd(20, 12, ({ active, stored }) => active === 20 && stored.length === 1),
  "the rules are safe for plans 9 and 100": () => explore(_forwardOnly(9, 100), _anyOrder),
  "plan 10 can follow plan 9": () =>
    _atTheEnd(10, 9, ({ active, stored }) => active === 10 && !stored.includes(1)),
  "a much newer plan becomes active, and the old ones are deleted": () =>
    _atTheEnd(9, 100, ({ active, stored }) => active === 100 && stored.length === 1),
  "the rules work for any two plans": () =>
    overInputs(
      (slow: number, fast: number) => {
        const { verdict } = explore(_forwardOnly(slow, fast), _anyOrder);
        if (verdict.kind === "illegal")
          return `Some order of events violates “${verdict.counterexample.property}”.`;
        const newest = Math.max(slow, fast);
        return _atTheEnd(slow, fast, ({ active, stored }) => active === newest && !stored.includes(1));
      },
      (pick) => {
        const older = pick.integer(9, 100_000);
        const [slow, fast] = pick.shuffled([older, older + pick.integer(1, 100_000)]);
        return {
          args: [slow!, fast!],
          story: `Slow brings plan ${slow}, and Fast brings plan ${fast}.`,
          check: (verdict) => verdict,
        };
      },
      { count: 24 },
    ),
});
