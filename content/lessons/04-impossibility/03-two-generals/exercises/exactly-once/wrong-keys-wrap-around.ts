/** The shop never stops taking payments. Can a new payment get the key of an old one? */
import type { PaymentRules } from "lightcone/protocols/two-generals";

const rules: PaymentRules = {
  keyOf(payment, attempt) {
    return `payment ${payment % 10_000}`;
  },

  charge(account, key, cents) {
    if (account.keys.includes(key)) return account;
    const charged = account.charged + cents;
    return { charged, keys: [...account.keys, key] };
  },
};
