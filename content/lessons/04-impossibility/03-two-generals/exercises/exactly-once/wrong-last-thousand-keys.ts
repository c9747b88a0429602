/** A copy of a call can arrive after any number of other payments. When may the bank forget a key? */
import type { PaymentRules } from "lightcone/protocols/two-generals";

const rules: PaymentRules = {
  keyOf: (payment) => `${payment}`,
  charge: (account, key, cents) =>
    account.keys.includes(key)
      ? account
      : { charged: account.charged + cents, keys: [...account.keys, key].slice(-1000) },
};
