/**
 * The keys are right, but the bank charges a repeated call again. What must the account contain when the second
 * call arrives, and what must the bank do with this call?
 */
import type { PaymentRules } from "lightcone/protocols/two-generals";

const rules: PaymentRules = {
  keyOf: (payment) => `payment ${payment}`,
  charge: (account, key, cents) => ({ ...account, charged: account.charged + cents }),
};
