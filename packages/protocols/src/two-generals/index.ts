export { badKeys, type Deliveries, informationLevels } from "./random-attack.ts";
export { type Odds, oddsOf, type Plan } from "./odds.ts";
export { type Account, basket, paidOnce, type PaymentRules, payments } from "./payments.ts";
export { type Message, type Options, type State, twoGenerals } from "./two-generals.ts";
