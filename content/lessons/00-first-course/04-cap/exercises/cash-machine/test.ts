import { fails, judge, overInputs, type Picker } from "lightcone/checkers/judge";
import { executionOf, type Run } from "lightcone/simulation";

/** Negative amounts are withdrawals. */
const _visits = (amounts: number[]) =>
  amounts.map((amount): Visit => ({ f: amount > 0 ? "deposit" : "withdraw", dollars: Math.abs(amount) }));

const _accounts = [
  { balance: 100, limit: 50 },
  { balance: 40, limit: 200 },
  { balance: 70, limit: 0 },
  { balance: 900, limit: 325 },
];
const _habits = [
  [-30, -30, -20, -1],
  [-40, -1],
  [80, -110, -30, 5, -5],
  [-500, -200, -125, -1, 1000, -1000],
  [-10, -10, -10, -10, -10, -10],
  [25],
];
const _days = _accounts.flatMap((account) =>
  _habits.flatMap((ann) =>
    [[], [-account.balance], [60, -15]].map((bob): BankDay => ({
      ...account,
      bob: _visits(bob),
      ann: _visits(ann),
    })),
  ),
);

/** Ann's visits with their answers. `change` is what her visits add to the account if this one is accepted. */
function _answersIn(run: Run, day: BankDay) {
  const answers = run.history.filter(({ client, kind }) => client === "Ann" && kind !== "invoke");
  let total = 0;
  return day.ann.map((visit, place) => {
    const { kind, at } = answers[place]!;
    const change = balanceAfter(total, visit);
    if (kind === "ok") total = change;
    return { ...visit, isAccepted: kind === "ok", change, at };
  });
}

type _Run = ReturnType<typeof runBankDay>;
type _Flaw = { says: string; reason: string; at: number };

/** The numbers that a decision depends on. `earlier` has the visits that the machine has accepted before it. */
function _situation({ balance, limit }: BankDay, earlier: Visit[]) {
  const visits = earlier.map(
    ({ f, dollars }) => `${f === "deposit" ? "deposited" : "withdrawn"} ${asMoney(dollars)}`,
  );
  if (visits.length > 6) {
    const change = earlier.reduce(balanceAfter, 0);
    const sum = `${change > 0 ? "deposited" : "withdrawn"} ${asMoney(Math.abs(change))}`;
    visits.splice(0, Infinity, `${sum} on balance, in ${earlier.length} visits`);
  }
  const since = visits.length > 0 ? ` Ann has since ${visits.join(", then ")}.` : "";
  return `The account held ${asMoney(balance)} at the cut, and the limit is ${asMoney(limit)}.${since}`;
}

/** The first field that `onVisit` reads at Ann's first visit, although `onCut` hasn't set it. */
function _unsetField({ balance, limit, ann }: BankDay) {
  const memory = JSON.parse(JSON.stringify(cashMachine.onCut(balance) ?? null));
  if (memory?.constructor !== Object) return undefined;
  let unset: string | undefined;
  const watcher = new Proxy(
    {},
    {
      get(inherited, name) {
        if (typeof name === "string" && name !== "toJSON" && !(name in inherited)) unset ??= name;
        return Reflect.get(inherited, name);
      },
    },
  );
  cashMachine.onVisit(Object.setPrototypeOf(memory, watcher), ann[0]!, limit);
  return unset;
}

function _wrongDecision(run: _Run, day: BankDay): _Flaw | undefined {
  const atBank = day.bob.reduce(balanceAfter, day.balance);
  const answers = _answersIn(run as Run, day);
  for (const [place, { f, dollars, isAccepted, change, at }] of answers.entries()) {
    const earlier = answers.slice(0, place).filter((answer) => answer.isAccepted);
    const situation = _situation(day, earlier);
    const paid = `${situation} The machine pays Ann ${asMoney(dollars)}, which leaves the account at ${asMoney(atBank + change)}`;
    if (isAccepted && day.bob.length === 0 && atBank + change < 0)
      return { says: `${paid}, although Bob has done nothing.`, reason: "overdrawn", at };
    if (isAccepted && atBank + change < -day.limit)
      return {
        says: `${paid}, because Bob has left ${asMoney(atBank)} in it.`,
        reason: "beyond the limit",
        at,
      };
    if (isAccepted || day.balance + change < 0 || change < -day.limit) continue;
    const refused = `The machine won't let Ann ${f} ${asMoney(dollars)}, although that breaks no rule, whatever Bob does.`;
    const unset = place === 0 ? _unsetField(day) : undefined;
    if (unset === undefined) return { says: `${situation} ${refused}`, reason: f, at };
    return { says: `${refused} onVisit reads memory.${unset}, which onCut hasn't set.`, reason: "unset", at };
  }
  return undefined;
}

function _wrongBalance(run: _Run, day: BankDay): _Flaw | undefined {
  const accepted = _answersIn(run as Run, day).filter(({ isAccepted }) => isAccepted);
  const balance = [...day.bob, ...accepted].reduce(balanceAfter, day.balance);
  const settled = run.end.nodes.find(({ id }) => id === "Bank")!.state!.settled!;
  if (settled === balance) return undefined;
  const says = `The bank sets the balance to ${asMoney(settled)}, but the visits on both sides have left ${asMoney(balance)}.`;
  return { says, reason: "balance", at: Infinity };
}

function _show(flaw: _Flaw, run: _Run) {
  // The failure is the step in which the machine or the bank decides, not the one in which Ann hears of it.
  const event = executionOf(run).events.findLastIndex(
    ({ kind, node, at }) => kind === "message" && node < run.nodes.length && at <= flaw.at,
  );
  return fails(flaw.says, { reason: flaw.reason, shows: run as Run, event });
}

/** Shows the first day that has a flaw. */
function _check(flawIn: typeof _wrongDecision) {
  for (const day of _days) {
    const run = runBankDay(cashMachine, day);
    if (run.exception) return run;
    const flaw = flawIn(run, day);
    if (flaw) return _show(flaw, run);
  }
  return true;
}

/** Ann often asks for all that she may have, or for a dollar more. */
function _pickDay(pick: Picker) {
  const balance = pick.integer(0, 100_000);
  const limit = pick.integer(0, 100_000);
  let rest = Math.min(balance, limit);
  const ann = pick.list(1, 120, () => {
    const dollars = pick.integer(1, 100_000);
    const amount = pick.oneOf([dollars, -dollars, -rest || 1, -rest - 1]);
    if (rest + amount >= 0) rest += amount;
    return amount;
  });
  const bob = pick.oneOf<number[]>([[], [-balance || 1], [pick.integer(1, 100_000)]]);
  const day = { balance, limit, ann: _visits(ann), bob: _visits(bob) };
  return {
    args: [day] as const,
    story: `Ann comes ${ann.length === 1 ? "once" : `${ann.length} times`}.`,
    check(run: _Run) {
      if (run.exception) return fails("The machine's code throws an error.", { shows: run as Run });
      const flaw = _wrongDecision(run, day) ?? _wrongBalance(run, day);
      return !flaw || _show(flaw, run);
    },
  };
}

judge(
  {
    "the machine accepts exactly the visits that the rules allow": () => _check(_wrongDecision),
    "after the partition, the balance counts the visits on both sides": () => _check(_wrongBalance),
    "both also hold for other amounts, and for many visits": () =>
      overInputs((day: BankDay) => runBankDay(cashMachine, day), _pickDay, { count: 50 }),
  },
  { stopAtFailure: true },
);
