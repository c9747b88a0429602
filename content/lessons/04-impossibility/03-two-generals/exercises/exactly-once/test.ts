import { fails, judge, overInputs } from "lightcone/checkers/judge";
import { basket, paidOnce, payments } from "lightcone/protocols/two-generals";
import {
  crash,
  crashRecovery,
  executionOf,
  links,
  restart,
  simulate,
  synchronous,
  systemModel,
} from "lightcone/simulation";

const _model = systemModel({
  timing: synchronous({ deltaMs: 20 }),
  failures: crashRecovery({ f: 1 }),
  links: links({ loss: 0.2, duplication: 0.2 }),
});
const _costOfFirst = (count: number) => basket.slice(0, count).reduce((sum, cents) => sum + cents, 0);
const _total = _costOfFirst(basket.length);

/** The total charge in each of 1,000 executions. In each of them, the bank is down for 50 ms. */
const _runs = Array.from({ length: 1000 }, (_, i) => {
  const atMs = 10 + (i % 150);
  const run = simulate(payments(rules), {
    nodes: 2,
    model: _model,
    seed: i + 1,
    faults: [crash("B", { atMs }), restart("B", { atMs: atMs + 50 })],
    until: { timeMs: 3000 },
  }).drawn({
    view: ({ account }, { self }) =>
      self === "A" ? { role: "the shop" } : { role: "the bank", charged: `${account.charged} cents` },
    label: ({ type, cents }) => (type === "Pay" ? `charge ${cents}` : "paid"),
    narrate({ received, before, state }) {
      if (received?.type !== "Pay") return undefined;
      const cents = state.account.charged - before!.account.charged;
      return `The bank gets a call for payment ${received.payment} with the key “${received.key}”, and charges ${cents} cents.`;
    },
  });
  const [, bank] = run.worldAt(run.metrics.events - 1).nodes;
  return { run, charged: bank!.state!.account.charged };
});

/** The first call after which the bank has charged less than the payments so far. */
function _fallsShortAt({ run }: (typeof _runs)[number]) {
  const { events, envelopes, messages } = executionOf(run);
  const first = events.findIndex(({ kind, node, envelope }, event) => {
    if (kind !== "message" || run.names[node] !== "B") return false;
    const { payment } = messages[envelopes[envelope!]!.message] as { payment: number };
    return run.worldAt(event).nodes[node]!.state!.account.charged < _costOfFirst(payment + 1);
  });
  return first < 0 ? undefined : first;
}

/** Ten payments, and then the first one again. */
const _ten = Array.from({ length: 10 }, (_, payment) => rules.keyOf(payment, 1));
const _late = [..._ten, _ten[0]!].reduce((account, key) => rules.charge(account, key, 1), {
  charged: 0,
  keys: [] as readonly string[],
});

/** The total after payments of one cent each, and then another attempt at one of them. */
function _chargedAfter(count: number, repeated: number, attempt: number) {
  const keys = Array.from({ length: count }, (_, payment) => rules.keyOf(payment, 1));
  const empty = { charged: 0, keys: [] as readonly string[] };
  return [...keys, rules.keyOf(repeated, attempt)].reduce(
    (account, key) => rules.charge(account, key, 1),
    empty,
  ).charged;
}

const _keysOf = (payment: number, other: number, attempt: number) => ({
  first: rules.keyOf(payment, 1),
  repeated: rules.keyOf(payment, attempt),
  next: rules.keyOf(other, 1),
});

judge({
  "a repeated call has the same key as the first one": () =>
    rules.keyOf(0, 1) === rules.keyOf(0, 2) ||
    `The first key is "${rules.keyOf(0, 1)}", the second one "${rules.keyOf(0, 2)}".`,
  "two payments have different keys": () =>
    rules.keyOf(0, 1) !== rules.keyOf(1, 1) || `Both have the key "${rules.keyOf(0, 1)}".`,
  "in 1,000 executions, no payment is charged twice": () => {
    const wrong = _runs.find(({ charged }) => charged > _total);
    return (
      !wrong ||
      fails(`“${paidOnce}” is violated.`, {
        reason: "twice",
        shows: wrong.run,
      })
    );
  },
  "a copy of a call that arrives nine payments later is not charged": () =>
    _late.charged <= 10 ||
    "After nine other payments, the bank gets the first call again and charges it a second time.",
  "in 1,000 executions, every payment is charged": () => {
    const wrong = _runs.find(({ charged }) => charged < _total);
    return (
      !wrong ||
      fails(
        `By the end of the run, the bank has charged ${wrong.charged} cents for three payments that add up to ${_total}.`,
        {
          reason: "too little",
          shows: wrong.run,
          event: _fallsShortAt(wrong),
        },
      )
    );
  },
  "each of up to 150 payments is charged once, whichever attempt repeats it": () =>
    overInputs(_chargedAfter, (pick) => {
      const count = pick.integer(1, 150);
      const repeated = pick.integer(0, count - 1);
      const attempt = pick.integer(1, 100_000);
      return {
        args: [count, repeated, attempt],
        story: `The bank gets payments 0 to ${count - 1}, of one cent each, and then attempt ${attempt} of payment ${repeated}.`,
        check: (charged) => charged === count || `It charges ${charged} cents instead of ${count}.`,
      };
    }),
  "a copy of a call that arrives 2,500 payments later is not charged": () =>
    _chargedAfter(2_501, 0, 2) === 2_501 ||
    "The bank gets payments 0 to 2,500, of one cent each, and then a copy of payment 0. It doesn't charge each of them exactly once.",
  "a key depends only on the payment, however many there have been": () =>
    overInputs(_keysOf, (pick) => {
      const payment = pick.integer(0, 1_000_000);
      const other = payment + pick.integer(1, 1_000_000);
      const attempt = pick.integer(2, 100_000);
      return {
        args: [payment, other, attempt],
        story: `Payment ${payment} needs ${attempt} attempts, and later comes payment ${other}.`,
        check({ first, repeated, next }) {
          if (first !== repeated) return `The key changes from "${first}" to "${repeated}".`;
          return first !== next || `Both have the key "${first}".`;
        },
      };
    }),
});
