/**
 * Two accounts on one disk, and a write-ahead log — Gray, "Notes on data base operating systems", 1978. A crash may tear a write
 * of both accounts, so that only one of them changes. A payment therefore first writes the new balances to the log, which is
 * written as a whole, and changes the accounts once the log is on disk. The log has balances, not changes, so applying it twice
 * has the same effect as applying it once. The first node is the bank; the second orders payments, one after the other.
 * With `retryMs`, payments have numbers, and the client repeats an order until it is acknowledged. The bank keeps the number of
 * the last payment with the balances, so it recognizes a repeated order even after a crash. Without `retryMs`, each message
 * must arrive exactly once.
 * Left out: concurrent payments, undoing a payment, and a log with more than one entry.
 */
import { defineProtocol, effects, type NodeView, type Step } from "@lightcone/simulation";
import { checkedOptions, checkRules } from "@lightcone/simulation/parts";
import { intactData, noDuplicates, noLiars, noLoss } from "../shared/assumptions.ts";

/** The number of the payment is present only with `retryMs`. */
export type Message = { readonly type: "Pay" | "Paid"; readonly payment?: number };
export type Timer = "order" | "apply";

export type Accounts = {
  readonly alice: number;
  readonly bob: number;
  readonly payment?: number; //                 the last payment in these balances; only with `retryMs`
};

/** The contents of the bank's disk. Each field is written completely or not at all. */
export type Bank = Accounts & { readonly log: Accounts | null };

export type State = {
  readonly bank: Bank;
  readonly paid: number; //                     how many payments the client knows to be done
};

export type BankOptions = {
  readonly payments: number;
  /** How long the client waits before it repeats an order. Null: it never does, and each message must arrive exactly once. */
  readonly retryMs: number | null;
};

/** The two rules of a write-ahead log. */
export type Rules = {
  /** Handles a payment: the bank's new disk contents, and the effects. */
  readonly pay: (bank: Bank) => Step<Bank, Message, Timer>;
  /** Returns the bank's state after a crash, computed from its disk. */
  readonly recover: (disk: Bank) => Bank;
};

const { send, setTimer, sync } = effects<Message, Timer>();
const order = setTimer("order", { afterMs: 10 });

/** Delays all later effects until the bank's new state is on disk. */
export const onceOnDisk = sync();
/** Tells the client that its payment is done. */
export const sayPaid = send("B", { type: "Paid" });
/** Copies the log's balances to the accounts a little later. */
export const applyLog = setTimer("apply", { afterMs: 1 });

/**
 * The balances after one more payment of 10 from Alice to Bob, including payments that are only in the log.
 *
 * @example
 * afterPayment({ alice: 30, bob: 0, log: null });
 */
export function afterPayment(bank: Bank): Accounts {
  const { alice, bob, payment } = bank.log ?? bank;
  return { alice: alice - 10, bob: bob + 10, ...(payment !== undefined && { payment: payment + 1 }) };
}

export const writeAhead: Rules = {
  pay: (bank) => [{ ...bank, log: afterPayment(bank) }, onceOnDisk, sayPaid, applyLog],
  recover: (disk) => ({ ...disk, ...disk.log }),
};

export const noMoneyLost = "no money is lost";
const paidOnce = "no payment is made twice";
export const paidForGood = "a payment that was acknowledged is not forgotten";

/**
 * A bank that moves money between two accounts on its disk. The rules say how it writes and how it recovers.
 *
 * @example
 * explore(bank(writeAhead), {
 *   nodes: 2,
 *   model: systemModel({ timing: asynchronous(), failures: crashRecovery({ f: 1 }), storage: torn() }),
 *   bounds: { crashes: 1 },
 * });
 */
export const bank = (rules: Rules = writeAhead, options: Partial<BankOptions> = {}) => {
  checkRules("bank", rules, writeAhead);
  const { pay, recover } = rules;
  const { payments = 2, retryMs = null } = checkedOptions("bank", options, {
    payments: "number",
    retryMs: "number",
  });
  const retries = retryMs !== null;
  /** Pays, or only acknowledges a payment that was made before. */
  const payOnce = (bank: Bank, number: number) =>
    number > (bank.log ?? bank).payment! ? pay(bank) : ([bank, onceOnDisk, sayPaid] as const);

  return defineProtocol<State, Message, Timer>({
    name: "bank",
    view: ({ bank: { alice, bob, log }, paid }, { self, cluster }) =>
      self === cluster[0]
        ? {
            role: `Alice ${alice}, Bob ${bob}`,
            total: alice + bob,
            log: log ? `Alice ${log.alice}, Bob ${log.bob}` : undefined,
          }
        : { role: "client", "payments confirmed": paid },
    assumes: { ...noLiars, ...intactData, ...(!retries && { ...noLoss, ...noDuplicates }) },

    init({ self, cluster }) {
      const state = { bank: { alice: 30, bob: 0, log: null, ...(retries && { payment: 0 }) }, paid: 0 };
      return self === cluster[0] ? [state] : [state, order];
    },

    onTimer: {
      order(state) {
        if (!retries) return [state, send("A", { type: "Pay" })];
        if (state.paid === payments) return [state];
        const pay = send("A", { type: "Pay", payment: state.paid + 1 });
        return [state, pay, setTimer("order", { afterMs: retryMs })];
      },
      apply: (state) => [{ ...state, bank: { ...state.bank, ...state.bank.log } }],
    },

    onMessage: {
      Pay(state, { payment }) {
        const [after, ...asked] = payment === undefined ? pay(state.bank) : payOnce(state.bank, payment);
        const answers = asked.map((effect) =>
          effect.type === "send" && payment !== undefined
            ? send(effect.to, { ...effect.message, payment })
            : effect,
        );
        return [{ ...state, bank: after }, ...answers];
      },
      Paid(state, { payment }) {
        if (payment !== undefined && payment !== state.paid + 1) return [state]; // a copy
        const paid = state.paid + 1;
        return [{ ...state, paid }, ...(paid < payments ? [order] : [])];
      },
    },

    durable: (state) => state.bank,
    /** The client orders all payments again, and the bank recognizes them. */
    onRestart: (disk: Bank, { self, cluster }) => [
      { bank: recover(disk), paid: 0 },
      ...(retries && self !== cluster[0] ? [order] : []),
    ],

    always: {
      [noMoneyLost]: ([a]) => a!.state.bank.alice + a!.state.bank.bob === 30,
      [paidForGood]([a, b]) {
        const { bob, log } = a!.state.bank;
        return !a!.up || Math.max(bob, log?.bob ?? 0) >= 10 * b!.state.paid;
      },
      ...(retries && {
        [paidOnce]([a]: readonly NodeView<State>[]) {
          const { bank } = a!.state;
          return (bank.log ?? bank).bob <= 10 * payments;
        },
      }),
    },

    explain: {
      [noMoneyLost]([a], { past }) {
        const { alice, bob } = a!.state.bank;
        const crashes = past.filter(({ kind, node }) => kind === "crash" && node === a!.id).length;
        const when = ["Without any crash", "After a crash"][crashes] ?? `After ${crashes} crashes`;
        return `${when}, Alice has ${alice} and Bob has ${bob}, so the bank holds ${alice + bob} instead of 30.`;
      },
      [paidForGood]([a, b], { past }) {
        const when = past.some(({ kind, node }) => kind === "crash" && node === a!.id)
          ? "after a crash, "
          : "";
        return `The bank has confirmed a payment, but ${when}neither Bob's balance nor the log shows the ${10 * b!.state.paid} that he should have.`;
      },
    },

    sometimes: { "a payment is acknowledged": ([, b]) => b!.state.paid > 0 },
  });
};
