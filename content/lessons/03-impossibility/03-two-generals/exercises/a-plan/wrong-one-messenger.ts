/**
 * One letter is enough, but one messenger is not. He is caught once in five times, and then A attacks alone. What
 * else can you do with the other messengers?
 */
import type { Plan } from "lightcone/protocols/two-generals";

const plan: Plan = { letters: 1, messengers: 1 };
