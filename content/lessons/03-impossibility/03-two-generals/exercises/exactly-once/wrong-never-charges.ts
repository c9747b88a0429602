/**
 * The bank charges nothing twice, but some payments are not charged at all. What must the bank do with a key that
 * it has not seen before?
 */
import type { PaymentRules } from "lightcone/protocols/two-generals";

const rules: PaymentRules = {
  keyOf: (payment) => `payment ${payment}`,
  charge: (account, key) => ({ ...account, keys: [...account.keys, key] }),
};
