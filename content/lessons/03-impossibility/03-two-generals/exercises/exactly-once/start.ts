import type { PaymentRules } from "lightcone/protocols/two-generals";

const rules: PaymentRules = {
  /** The key of a call. */
  keyOf: (payment, attempt) => "a payment",
  /** The customer's account after a call. */
  charge: (account, key, cents) => ({ ...account, charged: account.charged + cents }),
};
