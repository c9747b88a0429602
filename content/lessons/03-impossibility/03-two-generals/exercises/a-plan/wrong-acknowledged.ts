/**
 * One general attacks alone too often. This happens when all messengers with the last letter are caught. Four of
 * them are caught once in 625 times. You have 8 messengers. How many letters leave enough of them for the last
 * letter?
 */
import type { Plan } from "lightcone/protocols/two-generals";

const plan: Plan = { letters: 2, messengers: 4 };
