import type { Plan } from "lightcone/protocols/two-generals";

/** A always attacks, and five messengers carry the order to B. All of them are caught once in 3,125 times. */
const plan: Plan = { letters: 1, messengers: 5 };
