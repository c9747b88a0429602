/**
 * A remote call that is repeated after a timeout. A shop, the first node, asks a bank for one payment after another. Without an
 * answer it cannot know whether the payment was made, so it asks again. The rules decide which key a call has and what the bank
 * does with it. Both may crash: their state is on disk, and the shop repeats its call after a restart.
 * Left out: a shop that gives up, and keys that expire.
 */
import { areDistinct, type Context, defineProtocol, effects } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { benignFaults } from "../shared/assumptions.ts";

export type Account = {
  readonly charged: number; //                in cents
  readonly keys: readonly string[]; //        the keys that the bank remembers
};

export type PaymentRules = {
  /** The key of a call. Payments are numbered from 0, attempts from 1. */
  keyOf(payment: number, attempt: number): string;
  /** The customer's account after a call. */
  charge(account: Account, key: string, cents: number): Account;
};

type Call =
  | { readonly type: "Pay"; readonly payment: number; readonly key: string; readonly cents: number }
  | { readonly type: "Paid"; readonly payment: number };

type Party = { readonly account: Account; readonly payment: number; readonly attempt: number };

/** The payments, in cents. */
export const basket: readonly number[] = [500, 500, 300];
const total = basket.reduce((sum, cents) => sum + cents, 0);
export const paidOnce = "no more is charged than the basket costs";
const patienceMs = 50;

const { send, setTimer, sync } = effects<Call, "silence">();

/**
 * A client pays a bank over a link that may lose calls. The rules choose its keys and how the bank charges.
 *
 * @example
 * // This bank ignores the key, so it charges a repeated call twice.
 * const trusting = payments({
 *   keyOf: (payment) => `payment ${payment}`,
 *   charge: (account, _key, cents) => ({ ...account, charged: account.charged + cents }),
 * });
 * simulate(trusting, {
 *   nodes: 2,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }), links: lossy({ probability: 0 }) }),
 *   faults: [drop("B", "A", { nth: 1 })],
 * });
 */
export function payments(options: PaymentRules) {
  const { keyOf, charge } = checkedOptions("payments", options, { keyOf: "function", charge: "function" }, [
    "keyOf",
    "charge",
  ]);
  const call = (party: Party, { peers: [bank] }: Context) => {
    const { payment, attempt } = party;
    const cents = basket[payment];
    if (cents === undefined || bank === undefined) return [party] as const;
    const pay = send(bank, { type: "Pay", payment, key: keyOf(payment, attempt), cents });
    return [party, pay, setTimer("silence", { afterMs: patienceMs })] as const;
  };

  return defineProtocol<Party, Call, "silence">({
    name: "payments",
    view: ({ account, attempt }, { self, cluster }) => ({
      role: self === cluster[0] ? `shop, attempt ${attempt}` : `charged ${account.charged}`,
    }),
    label: (call) => (call.type === "Pay" ? `Pay(${call.cents}, ${call.key})` : "Paid"),
    assumes: benignFaults,
    init(context) {
      const start: Party = { account: { charged: 0, keys: [] }, payment: 0, attempt: 1 };
      return context.self === context.cluster[0] ? call(start, context) : [start];
    },
    onMessage: {
      Pay(bank, { payment, key, cents }, { from }) {
        const account = charge(bank.account, key, cents);
        return [{ ...bank, account }, sync(), send(from, { type: "Paid", payment })];
      },
      Paid: (shop, { payment }, context) =>
        payment === shop.payment ? call({ ...shop, payment: payment + 1, attempt: 1 }, context) : [shop],
    },
    onTimer: { silence: (shop, context) => call({ ...shop, attempt: shop.attempt + 1 }, context) },
    durable: (party) => party,
    onRestart: (party: Party, context) =>
      context.self === context.cluster[0] ? call(party, context) : [party],

    always: { [paidOnce]: ([, bank]) => bank!.state.account.charged <= total },
    explain: {
      [paidOnce](_, { state, past }) {
        const charged = past
          .filter(
            (event) =>
              event.message?.type === "Pay" && event.state.account.charged > event.before!.account.charged,
          )
          .map(({ message }) => message!["payment"] as number);
        const mistake = areDistinct(charged) ? "too much for a payment" : "again when a call is repeated";
        return `The bank charges ${mistake}, so the customer has already paid ${state.account.charged} cents, although all the goods cost only ${total}.`;
      },
    },
    sometimes: { "everything is paid": ([, bank]) => bank!.state.account.charged === total },
  });
}
