/**
 * Some orders take too long. How long does an order take if no message is lost? After which time is a message probably
 * lost, and when does your browser try again?
 */
import { type Options } from "lightcone/protocols/shop";

const settings: Partial<Options> = {
  tries: 5,
  timeoutMs: 1_000,
  remembersMs: 5_000,
  validMs: 2_000,
  looksUpAgain: true,
};
