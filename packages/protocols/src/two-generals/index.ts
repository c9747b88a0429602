export { allDeliveries, badKeys, type Deliveries, informationLevels } from "./random-attack.ts";
export { mutants } from "./mutants.ts";
export { type Odds, oddsOf, type Plan } from "./odds.ts";
export { type Account, basket, paidOnce, type PaymentRules, payments } from "./payments.ts";
export { agreement, type Message, type Options, type State, twoGenerals, validity } from "./two-generals.ts";
