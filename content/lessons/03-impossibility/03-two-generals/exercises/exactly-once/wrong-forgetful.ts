/**
 * The bank charges too much. What must the account contain when a call arrives for the second time, and what must the
 * bank do with this call?
 */
import type { PaymentRules } from "lightcone/protocols/two-generals";

const rules: PaymentRules = {
  keyOf: (payment) => `payment ${payment}`,
  charge: (account, key, cents) => ({ ...account, charged: account.charged + cents }),
};
