/**
 * Two payments have the same key. How can the bank know whether the second call is a new payment or repeats the
 * first one?
 */
import type { PaymentRules } from "lightcone/protocols/two-generals";

const rules: PaymentRules = {
  keyOf: () => "a payment",
  charge: (account, key, cents) =>
    account.keys.includes(key) ? account : { charged: account.charged + cents, keys: [...account.keys, key] },
};
