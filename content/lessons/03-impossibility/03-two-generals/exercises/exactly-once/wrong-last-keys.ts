/**
 * The bank recognizes most repeated calls, but not those that arrive very late, because it has forgotten their
 * keys. How long can a call be in transit?
 */
import type { PaymentRules } from "lightcone/protocols/two-generals";

const rules: PaymentRules = {
  keyOf: (payment) => `${payment}`,
  charge: (account, key, cents) =>
    account.keys.includes(key)
      ? account
      : { charged: account.charged + cents, keys: [...account.keys, key].slice(-5) },
};
