import type { PaymentRules } from "lightcone/protocols/two-generals";

const rules: PaymentRules = {
  // The same for all attempts, and different for every payment.
  keyOf: (payment) => `payment ${payment}`,
  charge: (account, key, cents) =>
    account.keys.includes(key) ? account : { charged: account.charged + cents, keys: [...account.keys, key] },
};
