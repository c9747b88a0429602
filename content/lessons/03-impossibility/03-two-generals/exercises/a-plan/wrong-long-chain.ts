/**
 * Your chain is too long. Every letter in it must arrive, and if one does not, at least one general stays at home.
 * More letters do not make the attack certain. What is the shortest possible chain?
 */
import type { Plan } from "lightcone/protocols/two-generals";

const plan: Plan = { letters: 8, messengers: 1 };
